using System.Text.RegularExpressions;

namespace Jarvis.Maintenance.Apps;

/// <summary>A repository in its canonical form, so that <c>redis</c> equals <c>docker.io/library/redis</c>.</summary>
/// <param name="Registry">The host of the registry's API, with its port if one is named.</param>
/// <param name="Path">The name within the registry. It needs no escaping in a URL.</param>
internal sealed partial record ImageRepository(string Registry, string Path)
{
    private const string DockerHub = "registry-1.docker.io";

    /// <summary>Podman names the images that it builds <c>localhost/NAME</c>.</summary>
    public bool IsInGuest => Registry.Split(':')[0] == "localhost";

    [GeneratedRegex(@"\A(?:[a-z0-9-]{1,63}(?:\.[a-z0-9-]{1,63})*|\[[0-9a-f:]{2,39}\])(?::[1-9][0-9]{0,4})?\z")]
    private static partial Regex RegistryPattern { get; }

    [GeneratedRegex(@"\A[a-z0-9]+(?:(?:[._/]|__|-+)[a-z0-9]+)*\z")]
    private static partial Regex PathPattern { get; }

    /// <summary>Returns null if the name is not valid.</summary>
    public static ImageRepository? Parse(string name)
    {
        var parts = name.Split('/', 2);
        var namesRegistry = parts.Length == 2 && (parts[0].AsSpan().ContainsAny('.', ':') || parts[0] == "localhost");
        var (registry, path) = namesRegistry ? (parts[0].ToLowerInvariant(), parts[1]) : (DockerHub, name);
        if (!RegistryPattern.IsMatch(registry) || !PathPattern.IsMatch(path))
        {
            return null;
        }

        return registry is "docker.io" or "index.docker.io" or DockerHub
            ? new(DockerHub, path.Contains('/', StringComparison.Ordinal) ? path : $"library/{path}")
            : new(registry, path);
    }
}
