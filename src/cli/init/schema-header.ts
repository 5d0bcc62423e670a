/** The first lines of every playbook that `init` writes. */
export const SCHEMA_HEADER = `# yaml-language-server: $schema=./playbook.schema.json
# (Completion in editors: firedrill schema --out playbooks/playbook.schema.json)
`;
