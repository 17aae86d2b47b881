using System.Text.RegularExpressions;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// A Compose project, from the labels of its running containers. The labels are untrusted: use the project only if
/// <see cref="FindObstacle"/> returns null.
/// </summary>
/// <param name="Running">All of its running containers.</param>
/// <param name="Selected">The containers to update.</param>
internal sealed partial record ComposeProject(
    IReadOnlyList<GuestContainer> Running,
    IReadOnlyList<GuestContainer> Selected
)
{
    private static readonly string Script = AppText.ReadResource("compose.sh");

    public string Name => Labels.Project;
    public bool UsesPodman => Running[0].Kind is AppKind.Podman;
    public string Engine => UsesPodman ? "podman" : "docker";

    /// <summary>The folder and the files that Compose needs.</summary>
    public IEnumerable<string> Paths => [Folder, .. Resolve(Labels.ConfigFiles), .. Resolve(Labels.EnvironmentFiles)];

    /// <summary>The selected containers whose image comes from a registry, by a tag that can move.</summary>
    public IEnumerable<GuestContainer> Pullable =>
        Selected.Where(container => container.RepoDigests.Count > 0 && TaggedImage.IsMatch(container.Image));

    private ComposeLabels Labels => Running[0].Compose!;
    private string Folder => Labels.WorkingDirectory ?? "";

    [GeneratedRegex(@"\A[A-Za-z0-9][A-Za-z0-9_.-]{0,98}\z")]
    private static partial Regex SafeName { get; }

    [GeneratedRegex(@"\A(?!.*/\.\.(?:/|\z))/[A-Za-z0-9_./@+ -]{1,400}\z")]
    private static partial Regex SafePath { get; }

    [GeneratedRegex(@"\A(?!localhost/|sha256:|[0-9a-f]{12,64}\z)[a-z0-9][A-Za-z0-9_./:-]{0,280}\z")]
    private static partial Regex TaggedImage { get; }

    [GeneratedRegex(@"\A(?:sha256:)?(?<hex>[0-9a-f]{64})\z")]
    private static partial Regex ImageId { get; }

    /// <summary>The version of the operating system in a tag, as in <c>alpine3.22</c>.</summary>
    [GeneratedRegex(@"(?:alpine|ubi|oraclelinux|ubuntu|debian)[0-9.]+")]
    private static partial Regex BaseImageVersion { get; }

    public static bool IsDatabase(GuestContainer container) =>
        Infrastructure.Contains("database", ImageReference.Parse(container.Image).Repository.Split('/')[^1]);

    /// <summary>Whether the container is a database whose tag can move to another major version.</summary>
    public static bool IsUnversionedDatabase(GuestContainer container) =>
        IsDatabase(container)
        && !BaseImageVersion.Replace(ImageReference.Parse(container.Image).Tag ?? "", "").Any(char.IsAsciiDigit);

    public static List<ComposeProject> FindAll(GuestReport report) =>
        [
            .. from container in report.Containers
            where container.Status is "running" or "restarting" && container.Compose is { IsOneOff: false }
            group container by (container.Kind, container.Compose!.Project) into project
            orderby project.Key.Project
            select new ComposeProject([.. project], [.. project]),
        ];

    /// <summary>Returns the hexadecimal part of an image ID, or null for another text.</summary>
    public static string? ParseImageId(string text) =>
        ImageId.Match(text.Trim()) is { Success: true } match ? match.Groups["hex"].Value : null;

    public static string[] GetServices(IEnumerable<GuestContainer> containers) =>
        [.. containers.Select(c => c.Compose!.Service).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    /// <summary>Selects one container, with those that share its image, because a tag moves for all of them.</summary>
    public ComposeProject Select(GuestContainer container) =>
        this with
        {
            Selected = [.. Running.Where(other => other.Image == container.Image)],
        };

    /// <summary>Adds the containers in the network of these, which lose it unless they are created again too.</summary>
    public List<GuestContainer> AddNetworkUsers(IEnumerable<GuestContainer> containers)
    {
        var found = containers.ToList();
        for (var index = 0; index < found.Count; index++)
        {
            found.AddRange([.. Running.Except(found).Where(other => other.UsesNetworkOf(found[index]))]);
        }

        return found;
    }

    /// <summary>Groups these containers and the users of their networks, so that each comes after its network's owner.</summary>
    public IEnumerable<List<GuestContainer>> ListSteps(IEnumerable<GuestContainer> containers)
    {
        var remaining = AddNetworkUsers(containers);
        while (remaining.FindAll(container => !remaining.Exists(container.UsesNetworkOf)) is { Count: > 0 } step)
        {
            remaining.RemoveAll(step.Contains);
            yield return step;
        }
    }

    /// <summary>Returns a clause that explains why the project cannot be updated, or null.</summary>
    public string? FindObstacle()
    {
        if (Labels.ConfigFiles.Count == 0)
        {
            return "its containers do not name their Compose files";
        }

        if (
            !GetServices(Running).Append(Name).All(SafeName.IsMatch)
            || !Paths.All(SafePath.IsMatch)
            || Running.Any(container => ParseImageId(container.ImageId) is null)
        )
        {
            return "its name, a service or a path has characters that Jarvis does not pass to a command";
        }

        if (Running.Any(container => !new ComposeProject([container], []).Paths.SequenceEqual(Paths)))
        {
            return "its containers were started from different files. Create all of them again from the same files";
        }

        return Pullable.Any() ? null : "its images are built locally or pinned to a digest";
    }

    public string[] CreateCommand(params IEnumerable<string> arguments) =>
        [
            "sh",
            "-c",
            Script,
            "sh",
            Engine,
            Name,
            Folder,
            .. Resolve(Labels.ConfigFiles).SelectMany(file => (string[])["--file", file]),
            .. Resolve(Labels.EnvironmentFiles).SelectMany(file => (string[])["--env-file", file]),
            .. arguments,
        ];

    /// <summary>Replaces only these containers. podman-compose cannot do that, so it gets all of them.</summary>
    public string[] GetUpArguments(IEnumerable<GuestContainer> containers) =>
        UsesPodman
            ? ["up", "--detach", "--no-build", .. GetServices(Running)]
            : ["up", "--detach", "--no-build", "--no-deps", .. GetServices(containers)];

    public string Describe() => $"the Compose project {UpdateText.ShowName(Name)}";

    /// <summary>podman-compose and Compose 1 store relative paths.</summary>
    private IEnumerable<string> Resolve(IReadOnlyList<string> files) =>
        files.Select(file => file.StartsWith('/') ? file : $"{Folder}/{file}");
}
