namespace Jarvis.Maintenance.Apps;

/// <summary>The explanations of an update status. They hold no text from a guest or a registry.</summary>
internal static class ImageNotes
{
    public const string Available =
        "The image's tag now points to another image. A digest shows only that the tag has moved, not to which version.";
    public const string UpToDate = "The tag still points to this image.";
    public const string Newest = "The tag still points to this image, and the registry has no newer version.";
    public const string NewerVersion =
        "The image has a fixed version. To install the newer one, change the image's tag.";
    public const string FixedVersion =
        "The image is pinned to a version, and it is unknown whether a newer one exists.";
    public const string NotContainer = "Updates are detected only for container images.";
    public const string Off = "Image checks are off.";
    public const string Pinned = "The image is pinned to a digest.";
    public const string InvalidName = "The image has no valid name and tag.";
    public const string Local = "The image was built or stored in the guest.";
    public const string NoDigest =
        "The image has no digest from its registry. It was built locally, or a newer one was pulled without recreating the container.";
    public const string Foreign = "The registry does not have this image. It was built locally or has been deleted.";
    public const string OnePlatform =
        "The engine knows the image by its digest for one platform, which cannot be compared with the digest of its tag.";
    public const string NotChecked = "The image has not been checked yet.";
    public const string Expired = "The last check is out of date.";

    public static string Describe(RegistryStatus status) =>
        status switch
        {
            RegistryStatus.Private => "The registry requires a sign-in. The image is private or was built locally.",
            RegistryStatus.NotFound => "The registry does not have this tag. The image may have been built locally.",
            RegistryStatus.Blocked =>
                "The egress rules do not allow the registry or its token service. An administrator can allow a host in your network.",
            RegistryStatus.RateLimited => "The registry is limiting requests. Jarvis will try again later.",
            RegistryStatus.Unreachable => "The registry is unreachable.",
            _ => "The registry's response was not valid.",
        };
}
