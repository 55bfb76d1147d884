# Installs maturin, pre-commit and PyYAML in target/hooks/venv; to be sourced in the repository's root.
if [ ! -x target/hooks/venv/bin/pre-commit ]; then
  python3 -m venv target/hooks/venv
  target/hooks/venv/bin/pip install --quiet 'maturin>=1.9.2,<2' 'pre-commit>=4,<5' 'pyyaml>=6,<7'
fi
