import { useState } from "preact/hooks";

/** The chosen one of a file's clients, and a drop-down list if there are several. */
export function useClientPicker<Client extends { title: string }>(clients: Client[]) {
  const [chosen, choose] = useState(0);
  const index = chosen < clients.length ? chosen : 0;
  const picker = clients.length > 1 && (
    <select aria-label="Client" value={index} onChange={(event) => choose(event.currentTarget.selectedIndex)}>
      {clients.map(({ title }, value) => (
        <option key={value} value={value}>
          {title}
        </option>
      ))}
    </select>
  );
  return [clients[index], picker] as const;
}
