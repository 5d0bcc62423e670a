// Types for the part that Firedrill uses of `picomatch`, which comes without types.
declare module "picomatch" {
  export default function picomatch(
    pattern: string,
    /** `posix` makes [!a] a negation, as in a shell. */
    options: { readonly posix: boolean },
  ): (path: string) => boolean;
}
