import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

/** An upper estimate of the width of a label in a figure, in pixels. */
export const textWidth = (text: string) => text.length * 7.3;

/** The position closest to `x` at which a centred label stays within `0..width`. */
export const keepInside = (x: number, labelWidth: number, width: number) =>
  Math.max(labelWidth / 2, Math.min(x, width - labelWidth / 2));

/** Draws at the available width instead of scaling, so that text stays legible on a phone. */
export function Figure({ draw }: { draw: (width: number) => ComponentChildren }) {
  const element = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(entry?.contentRect.width ?? 0));
    if (element.current) observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return <div ref={element}>{width > 0 && draw(width)}</div>;
}
