using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

internal sealed record ImageTag(ImageRepository Repository, string Name);

/// <summary>A container's image, with the digests that its engine has for the repository of its tag.</summary>
internal sealed partial record PulledImage(ImageTag Tag, IReadOnlyList<string> Digests)
{
    /// <summary>Equal for the same image in different guests.</summary>
    public string Identity => string.Join(' ', Digests);

    /// <summary>False for the images of simulated guests, about which no registry is ever asked.</summary>
    public bool HasRegistryDigests => Digests.All(RegistryClient.IsDigest);

    [GeneratedRegex(@"\A[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}\z")]
    public static partial Regex TagPattern { get; }

    /// <summary>Returns the image, or the reason why it cannot be compared with a registry.</summary>
    public static Result<PulledImage, string> FromContainer(GuestContainer container)
    {
        var reference = ImageReference.Parse(container.Image);
        if (reference.Digest is not null)
        {
            return ImageNotes.Pinned;
        }

        var repository = ImageRepository.Parse(reference.Repository);
        if (repository is null || reference.Tag is not { } tag || !TagPattern.IsMatch(tag))
        {
            return ImageNotes.InvalidName;
        }

        if (repository.IsInGuest)
        {
            return ImageNotes.Local;
        }

        // Podman lists the digests of both the index and the platform's manifest.
        var digests = container
            .RepoDigests.Select(ImageReference.Parse)
            .Where(pulled => ImageRepository.Parse(pulled.Repository) == repository)
            .Select(pulled => pulled.Digest)
            .OfType<string>()
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToList();
        return digests.Count == 0 ? ImageNotes.NoDigest : new PulledImage(new(repository, tag), digests);
    }
}
