import { expect, test } from "vitest";
import { redact, redactDeep, redactOutput, redactValues } from "../redact.ts";
import { findInSetting, findSecrets } from "./find.ts";
import { addSecrets, knownSecrets, resolveSecrets, withSecrets } from "./known.ts";

const VALUE = "Invented7Horse";

function knowing<T>(name: string, value: string, work: () => T): T {
  return withSecrets({}, () => {
    addSecrets([{ name, value }]);
    return work();
  });
}

test.each([
  [`PGPASSWORD=${VALUE} psql`],
  [`export db_pass="${VALUE}"; migrate`],
  [`helm upgrade --set auth.rootPassword=${VALUE}`],
  [`vault login --token ${VALUE}`],
  [`mysql -u root -p${VALUE} shop`],
  [`curl -u admin:${VALUE} http://shop`],
  [`curl -H 'X-Api-Key: ${VALUE}' http://shop`],
  [`curl -d '{"password": "${VALUE}"}' http://shop`],
  [`redis://:${VALUE}@cache`],
  [`https://${VALUE}@git/shop`],
  [`http://shop/cart?page=2&access_token=${VALUE}&x=1`],
  [`http://shop/cart?sig=${VALUE}`],
  [["env", `MYSQL_PWD=${VALUE}`, "mysql"]],
  [["sh", "-c", `MYSQL_PWD=${VALUE} mysql`]],
  [["mysql", `-p${VALUE}`]],
  [`curl -d @message.json https://hooks.slack.com/services/${VALUE}`],
  [["login", "--password", VALUE]],
  [{ headers: { Authorization: `Bearer ${VALUE}` } }],
])("finds the secret in %j", (data) => {
  expect(new Set(findSecrets(data).map(({ value }) => value))).toEqual(new Set([VALUE]));
});

test.each([
  ["PWD=/srv/shop OLDPWD=somewhere make"],
  ["TOKEN_FILE=token.txt SSH_KEY=~/.ssh/id_ed25519 etcdctl --key=client.key"],
  ['PGPASSWORD="$DB_PASSWORD" TOKEN=$(cat token) psql'],
  ["helm upgrade --set existingSecret=shop-login --set imagePullSecret=registry-login"],
  ["docker run -u 1000:1000 -p 8080:80 shop"],
  ["http://shop/cart?page=12345678"],
  ['redis-cli -p 6379 -a "$REDIS_PASSWORD" ping; ls -a folder'],
  ["sshpass -e ssh -p 2222 node"],
  ["docker login --password-stdin registry && mkdir -p folder"],
  [{ secret: "shop/db-login", passwordKey: "password", key: "node-role" }],
])("finds no secret in %j", (data) => {
  expect(findSecrets(data)).toEqual([]);
});

test("the address of a database stays, and a key that begins like a path goes", () => {
  const key = "/JalrXUtnFEMI/K7MDENG/bPxRfiCYinvented12";
  const found = [
    ...findInSetting("dsn", `postgres://app:${VALUE}@db/shop`),
    ...findInSetting("AWS_SECRET_ACCESS_KEY", key),
  ];
  expect(found.map(({ value }) => value)).toEqual([VALUE, key]);
});

test("a value is masked wherever it appears, and however it is spelled", () => {
  const value = `it's "7" & more`;
  const spelled = [value, JSON.stringify(value), encodeURIComponent(value), btoa(value)];
  expect(withSecrets({ MYSQL_PWD: value }, () => redactValues(`-p${spelled.join(" ")}`))).toBe(
    '-p[redacted:MYSQL_PWD] "[redacted]" [redacted] [redacted]',
  );
});

test("a short value is masked only where it is assigned", () => {
  const masked = knowing("password", "app", () =>
    redactDeep({ parameters: { password: "app", user: "app" }, argv: ["app", "--token", "app"] }),
  );
  expect(masked).toEqual({
    parameters: { password: "[redacted:PASSWORD]", user: "app" },
    argv: ["app", "--token", "[redacted:PASSWORD]"],
  });
  expect(knowing("password", "app", () => redact("DB_PASS=app mysql -papp app"))).toBe(
    "DB_PASS=[redacted:PASSWORD] mysql -p[redacted:PASSWORD] app",
  );
});

test.each(["postgres", "inconclusive", "4f9c2d7e", "shop-db-1"])(
  "the password %s changes no id, digest or word of a record",
  (value) => {
    const record = {
      type: "step.intent",
      run: "2027-postgres-shop-db-1-4f9c2d7e",
      digest: "004f9c2d7e00",
      outcome: "inconclusive",
      engine: "postgres",
      target: { name: "shop-db-1" },
      undo: [{ op: "postgres.restore", file: "/var/lib/postgres/base" }],
    };
    expect(knowing("password", value, () => redactDeep(record))).toEqual(record);
  },
);

test("a plain word in the environment is masked in output, but is no reason to change a plan", () => {
  const argv = ["psql", "-U", "postgres"];
  expect(
    withSecrets({ PGPASSWORD: "postgres" }, () => [redactDeep(argv), redactOutput("+ x postgres")]),
  ).toEqual([argv, "+ x [redacted:PGPASSWORD]"]);
  expect(knowing("password", "postgres", () => redactDeep(argv))).toContain("[redacted:PASSWORD]");
});

test("masked data is stable, and resolves to the original", () => {
  const argv = ["PASSWORD=old pass$&", 'PASSWORD=new"pass', `https://${VALUE}@git`, "PIN_PASS=12"];
  const masked = withSecrets({}, () => {
    addSecrets(findSecrets(argv));
    expect(redactDeep(redactDeep(argv))).toEqual(redactDeep(argv));
    return redactDeep(argv);
  });
  expect(masked.join(" ")).not.toMatch(/old|new|Horse|12/);
  const given = {
    FIREDRILL_SECRET_PASSWORD: "old pass$&",
    FIREDRILL_SECRET_PASSWORD_2: 'new"pass',
    FIREDRILL_SECRET_PASSWORD_3: VALUE,
    FIREDRILL_SECRET_PIN_PASS: "12",
  };
  expect(withSecrets(given, () => resolveSecrets(masked))).toEqual(argv);
  expect(withSecrets({ PASSWORD: "another" }, () => resolveSecrets(masked))).toEqual(masked);
});

test.each([VALUE, "abc", "hunter"])("the password %s is masked in common commands", (value) => {
  const commands = [
    `redis-cli -h cache -a ${value} ping`,
    `sshpass -p '${value}' ssh -p 22 node`,
    `mongosh -u root -p ${value}`,
    `docker login -u ci -p ${value} registry`,
    `psql -c "ALTER ROLE app PASSWORD '${value}'"`,
    `CREATE USER app IDENTIFIED BY '${value}'`,
    ["redis-cli", "-a", value],
    ["sshpass", "-p", `${value}; ${value}`, "ssh"],
  ];
  for (const command of commands)
    withSecrets({}, () => {
      const found = findSecrets(command);
      addSecrets(found);
      const masked = redactDeep(command);
      expect(JSON.stringify(masked)).not.toContain(value);
      expect(resolveSecrets(masked, knownSecrets())).toEqual(command);
    });
});

test("a number in the environment is a secret only if its name ends like one", () => {
  const env = { JWT_TOKEN_EXPIRY: "86400000", DB_PASSWORD: "73019284" };
  expect(withSecrets(env, () => redactValues('{"limitMs":86400000,"said":"73019284"}'))).toBe(
    '{"limitMs":86400000,"said":"[redacted:DB_PASSWORD]"}',
  );
});

test("namespaces keep their names, because recover cleans up in them", () => {
  const name = "checkout-service-api";
  const started = {
    namespaces: [name],
    canaryNamespace: name,
    podNamespaces: [{ namespace: name }],
  };
  expect(knowing("SONAR_PROJECT_KEY", name, () => redactDeep(started))).toEqual(started);
});
