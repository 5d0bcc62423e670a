// Why a container's image isn't there, from the reasons in the kubelet's pkg/kubelet/images/types.go.

/** No retry helps. */
export const UNUSABLE_IMAGE: RegExp = /^(InvalidImageName|ErrImageNeverPull)\b/;

/** The kubelet keeps trying. ImageInspectError is also CRI-O's answer to an ambiguous short name. */
export const FAILED_PULL: RegExp =
  /^(ErrImagePull|ImagePullBackOff|ImageInspectError|RegistryUnavailable|SignatureValidationFailed)\b/;

/** Takes the reason for which a container waits, with or without its message. */
export function isImageFailure(reason: string): boolean {
  return UNUSABLE_IMAGE.test(reason) || FAILED_PULL.test(reason);
}
