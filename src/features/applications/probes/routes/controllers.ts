// Finds the Service of the proxy, such as ingress-nginx, that serves an Ingress or Gateway.
// Kubernetes records no link between the two, and on kind a LoadBalancer gets no address that a
// route's status could name.

import { isForClients } from "../../../../core/application/client-services.ts";
import { clientPorts, maySpeakHttp, type Port } from "../../../../core/application/ports.ts";
import { type AppWorkload, isHeadless } from "../../../../core/application/workloads.ts";
import type { KubeObject } from "../../../../core/kube/objects.ts";
import { isExposed } from "../../../../core/kube/service-purpose.ts";
import { parseFlags } from "../../../../util/os/flags.ts";
import { findProtocol, findRepository } from "../protocols.ts";
import type { Controller, ControllerPort } from "./rule.ts";

/** An IngressClass or GatewayClass. */
export interface RouteClass extends KubeObject {
  readonly spec?: { readonly controller?: string; readonly controllerName?: string };
}

/**
 * The images, labels and names of each known proxy. The key is the default name of its class, which
 * is also part of its controller's name. A plain nginx, HAProxy or Caddy is an application.
 */
const PRODUCTS: Readonly<Record<string, RegExp>> = {
  traefik: /(?:^|\/)traefik(?:-ingress-controller)?$/,
  nginx: /(?:ingress-nginx|nginx-ingress)(?:[/-]controller)?$|nginx-gateway(?:-fabric)?$/,
  haproxy: /(?:haproxy|kubernetes)-ingress$/,
  contour: /(?:^|\/)contour$/,
  kong: /(?:^|\/)kong(?:-gateway)?$/,
  istio: /ingressgateway$|istio-ingress$/,
  caddy: /caddy[/-]ingress(?:-controller)?$/,
  skipper: /(?:^|\/)skipper(?:-ingress)?$/,
};
const SIDE_SERVICE =
  /-(?:dashboard|admin|manager|portal|portalapi|stats|status|routesrv|default-?backend)$/;
const SIDE_PORT = /webhook|admission|dashboard|admin|stat|health|xds|grpc|^traefik$/;
const WEB_PORT = /^(?:https?(?:-\d+)?|http2|web|websecure|(?:kong-)?proxy(?:-tls|-ssl)?)$/;
const TLS_PORT = /https|secure|tls|ssl|443$/;
const NAME_LABEL = "app.kubernetes.io/name";
const RELEASE_LABEL = "app.kubernetes.io/instance";

/** Every Service that could be a controller's. */
export function listCandidates(workloads: readonly AppWorkload[]): readonly Controller[] {
  return workloads.flatMap(({ name, services, pods }) =>
    services
      .filter((service) => isForClients(service, services, pods[0]))
      .filter((service) => !isHeadless(service) || pods.length === 1)
      .map((service) => ({ workload: name, service, pods })),
  );
}

/**
 * Picks the candidate that serves a class, or none if several workloads fit equally well. Without a
 * class, any known product fits. `addresses` are from the status of the Ingress or Gateway.
 */
export function findController(
  candidates: readonly Controller[],
  routeClass: RouteClass | undefined,
  addresses: readonly string[],
): Controller | undefined {
  const rated = candidates
    .filter(
      (each) =>
        !SIDE_SERVICE.test(each.service.metadata.name) && listControllerPorts(each).length > 0,
    )
    .map((each) => ({
      each,
      fit: hasAddress(each, addresses) ? Infinity : rateFit(each, routeClass),
    }));
  const bestFit = Math.max(1, ...rated.map(({ fit }) => fit));
  const best = rated.filter(({ fit }) => fit === bestFit).map(({ each }) => each);
  if (new Set(best.map(({ workload }) => workload)).size > 1) return undefined;
  return best.find(({ service }) => isExposed(service)) ?? best[0];
}

function hasAddress(
  { service: { metadata, spec } }: Controller,
  addresses: readonly string[],
): boolean {
  return addresses.some(
    (each) =>
      each === spec?.clusterIP || each.startsWith(`${metadata.name}.${metadata.namespace}.svc`),
  );
}

/** Counts the signs that tie a Service to the class. */
function rateFit(candidate: Controller, routeClass: RouteClass | undefined): number {
  const names = listNames(candidate);
  const runs = (product: string): boolean => names.some((each) => PRODUCTS[product]?.test(each));
  const products = Object.keys(PRODUCTS);
  if (routeClass === undefined) return Number(products.some(runs));
  const { metadata, spec } = routeClass;
  const controller = spec?.controller ?? spec?.controllerName;
  const isConfigured = parseFlags(listArguments(candidate))
    .filter(({ name }) => /(?:ingress|controller|gateway)[.-]?class(?:-?name)?$/i.test(name))
    .some(({ value }) => value === metadata.name || value === controller);
  if (controller === undefined)
    return Number(products.includes(metadata.name) && runs(metadata.name)) + Number(isConfigured);
  const sharesLabel = (key: string): boolean =>
    metadata.labels?.[key] !== undefined &&
    metadata.labels[key] === candidate.service.metadata.labels?.[key];
  const product = products.find((each) => controller.includes(each));
  const isNamedSo =
    product === undefined
      ? names.some(
          (each) =>
            each === metadata.name ||
            controller.endsWith(`/${each}`) ||
            /ingress(?:-controller)?$/.test(each),
        ) && !products.some(runs)
      : runs(product);
  const isItsChart = sharesLabel(NAME_LABEL) && isExposed(candidate.service);
  const fit = Number(isConfigured) + Number(isNamedSo) + Number(isItsChart);
  return fit === 0 ? 0 : fit + Number(sharesLabel(RELEASE_LABEL));
}

function listNames({ service, pods: [pod] }: Controller): readonly string[] {
  return [
    service.metadata.name,
    ...[NAME_LABEL, "app", "istio"].flatMap((key) => pod?.metadata.labels?.[key] ?? []),
    ...(pod?.spec?.containers ?? []).map(findRepository),
  ];
}

/** The commands and arguments of the controller's containers. */
export function listArguments({ pods: [pod] }: Controller): readonly string[] {
  return (pod?.spec?.containers ?? []).flatMap(({ command = [], args = [] }) => [
    ...command,
    ...args,
  ]);
}

/** Lists the controller's ports for users' requests. */
export function listControllerPorts(controller: Controller): readonly ControllerPort[] {
  const ports = clientPorts(controller.service).filter(({ name = "" }) => !SIDE_PORT.test(name));
  const web = ports.filter(
    ({ name = "", port }) => WEB_PORT.test(name) || port === 80 || port === 443,
  );
  const [pod] = controller.pods;
  // A controller may have a second Service, which forwards a database's port.
  const mayBeWeb = (port: Port): boolean =>
    maySpeakHttp(port, pod) && findProtocol(port, pod) !== "mysql";
  return (ports.length === 1 ? ports.filter(mayBeWeb) : web).map((port) =>
    toControllerPort(controller, port),
  );
}

export function toControllerPort(controller: Controller, port: Port): ControllerPort {
  // A load balancer that ends TLS forwards its port 443 to the plain one.
  const isPlain = port.targetPort === "http" || !TLS_PORT.test(`${port.name} ${port.port}`);
  return { controller, port, scheme: isPlain ? "http" : "https" };
}
