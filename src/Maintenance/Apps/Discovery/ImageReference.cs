namespace Jarvis.Maintenance.Apps;

/// <summary>The parts of <c>ghcr.io/owner/name:tag@sha256:…</c>. <c>Repository</c> includes the registry, if one is named.</summary>
internal readonly record struct ImageReference(string Repository, string? Tag, string? Digest)
{
    public static ImageReference Parse(string image)
    {
        if (image.StartsWith("sha256:", StringComparison.Ordinal))
        {
            return new("", null, image);
        }

        var parts = image.Split('@', 2);
        var name = parts[0];
        var digest = parts.ElementAtOrDefault(1);
        var colon = name.LastIndexOf(':');
        if (colon > name.LastIndexOf('/'))
        {
            return new(name[..colon], name[(colon + 1)..], digest);
        }

        return new(name, digest is null ? "latest" : null, digest);
    }
}
