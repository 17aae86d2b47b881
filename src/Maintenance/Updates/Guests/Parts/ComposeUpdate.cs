using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Pulls the images of a Compose project, and creates its running services again. The pull comes before the snapshot, so
/// the tags are moved back until the update starts. Otherwise the next <c>up</c> after a rollback would use the bad image.
/// </summary>
internal sealed class ComposeUpdate(
    GuestUpdateJob job,
    GuestHandle handle,
    ComposeProject project,
    GuestShellService shell,
    DetachedGuestRunner detached,
    GuestInspector inspector,
    ComposeConfigReader configs
) : IUpdatePart
{
    /// <summary>Prints a fixed word, so that long labels cannot push the answer out of the output.</summary>
    private const string FindPathLabels =
        "{{range $key, $value := .Config.Labels}}{{if eq $key \"com.docker.compose.project.config_files\" "
        + "\"com.docker.compose.project.working_dir\" \"com.docker.compose.project.environment_file\"}}labeled{{end}}{{end}}";

    /// <summary>See <c>compose.sh</c>.</summary>
    private const int AnonymousVolumeExitCode = 93;

    private static readonly TimeSpan QueryTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    /// <summary>The ID of the newer image for each tag.</summary>
    private readonly Dictionary<string, string> _newImages = new(StringComparer.Ordinal);

    public string Progress => $"Updating {project.Describe()}.";

    private List<GuestContainer> Recreated =>
        project.UsesPodman ? [.. project.Running] : project.AddNetworkUsers(project.Running.Where(IsOutdated));

    public async Task<bool> PrepareAsync(CancellationToken cancellationToken)
    {
        await RequireUsableAsync(cancellationToken);
        job.Run.Progress($"Pulling the images of {project.Describe()}.");
        var tags = project.Pullable.Select(container => container.Image).Distinct(StringComparer.Ordinal).ToList();
        Dictionary<string, string> earlier = new(StringComparer.Ordinal);
        foreach (var tag in tags)
        {
            earlier[tag] = await ReadImageIdAsync(tag, cancellationToken)
                ?? ComposeProject.ParseImageId(project.Pullable.First(c => c.Image == tag).ImageId)!;
        }

        var error = await PullAsync(tags, cancellationToken);
        foreach (var tag in tags)
        {
            var pulled = await ReadImageIdAsync(tag, cancellationToken);
            if (pulled is null)
            {
                error ??= $"The image {tag} could not be read after the pull.";
                continue;
            }

            if (pulled != earlier[tag])
            {
                var tagError = await TagAsync(earlier[tag], tag, cancellationToken);
                error ??= tagError;
            }

            if (project.Running.Any(container => container.Image == tag && !Runs(container, pulled)))
            {
                _newImages[tag] = pulled;
            }
        }

        if (ComposeProject.GetServices(project.Selected.Except(project.Pullable)) is { Length: > 0 } pinned)
        {
            job.Omissions.Add($"Built locally or pinned to a digest, so not pulled: {string.Join(", ", pinned)}.");
        }

        var versioned = project.Pullable.Where(container =>
            !_newImages.ContainsKey(container.Image)
            && ImageVersion.IsFixed(ImageReference.Parse(container.Image).Tag ?? "")
        );
        if (ComposeProject.GetServices(versioned) is { Length: > 0 } services)
        {
            job.Omissions.Add($"Pinned to a version, so a newer one needs another tag: {string.Join(", ", services)}.");
        }

        if (error is not null)
        {
            throw new ShellFailedException(error);
        }

        await RequireApprovedConfigAsync(cancellationToken);
        return _newImages.Count > 0;
    }

    public async Task<string?> ApplyAsync(CancellationToken cancellationToken)
    {
        foreach (var (tag, id) in _newImages)
        {
            if (await TagAsync(id, tag, cancellationToken) is { } error)
            {
                return error;
            }
        }

        var result = await RecreateAsync(cancellationToken);
        var report = (await inspector.InspectAsync(handle, cancellationToken)).Report;
        var changes = project.Running.Where(IsOutdated).Select(container => DescribeChange(container, report));
        job.Changes.Add(
            $"updated {string.Join(", ", changes.Distinct().Order(StringComparer.Ordinal))} in {project.Describe()}"
        );
        job.RecreatedContainers.AddRange(Recreated.Select(c => UpdateText.ShowName(c.Name)));
        job.UpdatedContainers.AddRange(project.Running.Where(IsOutdated).Select(c => UpdateText.ShowName(c.Name)));
        if (result.DescribeFailure("Compose") is { } failure)
        {
            return failure;
        }

        // podman-compose can succeed without replacing a container.
        var outdated = report?.Containers.Where(c =>
            c.Status is "running"
            && c.Compose is { IsOneOff: false } labels
            && labels.Project == project.Name
            && IsOutdated(c)
        );
        return outdated?.FirstOrDefault() is { } left
            ? $"The container {UpdateText.ShowName(left.Name)} still runs its old image. "
                + $"Output: {UpdateText.ShowOutput(result.Output)}"
            : null;
    }

    private static bool Runs(GuestContainer container, string imageId) =>
        ComposeProject.ParseImageId(container.ImageId) == imageId;

    /// <summary>Returns "web (1.2 to 1.3)", or only the service if its images name no different versions.</summary>
    private static string DescribeChange(GuestContainer before, GuestReport? report)
    {
        var service = before.Compose!.Service;
        var after = report?.Containers.FirstOrDefault(c =>
            c.Compose?.Project == before.Compose.Project && c.Compose.Service == service
        );
        return (before.Version, after?.Version) is ({ } from, { } to) && from != to
            ? $"{service} ({UpdateText.ShowName(from)} to {UpdateText.ShowName(to)})"
            : service;
    }

    /// <summary>Returns the first failure, or the last result. A failure does not stop the later steps, which restore networks.</summary>
    private async Task<DetachedResult> RecreateAsync(CancellationToken cancellationToken)
    {
        DetachedResult? result = null;
        foreach (var (index, step) in (project.UsesPodman ? [Recreated] : project.ListSteps(Recreated)).Index())
        {
            // Compose does not notice that a network which is named as container:NAME has a new owner.
            var arguments = project.GetUpArguments(step).ToList();
            arguments.InsertRange(1, index == 0 ? [] : ["--force-recreate"]);
            var latest = await detached.RunAsync(handle, project.CreateCommand(arguments), Limit, cancellationToken);
            result = result?.DescribeFailure("Compose") is null ? latest : result;
        }

        return result!;
    }

    private async Task RequireApprovedConfigAsync(CancellationToken cancellationToken)
    {
        var changed = await configs.FindChangedAsync(handle, project, Recreated, cancellationToken);
        changed.RemoveAll(container => job.ReconfigurableContainers.Contains(container.Name));
        if (changed.Count > 0)
        {
            throw new WrongStateException(
                $"Cannot update {project.Describe()}: the files or variables of {string.Join(", ", ComposeProject.GetServices(changed))} "
                    + "differ from what is running, and the approved plan did not include this change. Apply them with docker compose up, or request the update again."
            );
        }
    }

    private bool IsOutdated(GuestContainer container) =>
        _newImages.TryGetValue(container.Image, out var id) && !Runs(container, id);

    private async Task RequireUsableAsync(CancellationToken cancellationToken)
    {
        // A container inherits its image's labels, so an image could name a Compose file that it has written itself.
        var imageIds = project
            .Running.Select(c => ComposeProject.ParseImageId(c.ImageId)!)
            .Distinct(StringComparer.Ordinal);
        var labels = await RunAsync(
            [project.Engine, "image", "inspect", "--format", FindPathLabels, "--", .. imageIds],
            cancellationToken
        );
        if (labels.ExitCode != 0)
        {
            throw Refuse($"its images cannot be read. Output: {UpdateText.ShowOutput(labels.Output)}");
        }

        if (labels.Output.Contains("labeled", StringComparison.Ordinal))
        {
            throw Refuse("one of its images names Compose files in its own labels, which cannot be trusted.");
        }

        var loaded = await RunAsync(project.CreateCommand("ps", "--quiet"), cancellationToken);
        if (loaded.ExitCode == AnonymousVolumeExitCode)
        {
            throw Refuse(
                "podman-compose would replace a volume without a name with an empty one. "
                    + "Give every volume of its images a name or a folder in the Compose file, and move the data there."
            );
        }

        if (loaded.ExitCode != 0)
        {
            throw Refuse($"Compose cannot load it. Output: {UpdateText.ShowOutput(loaded.Output)}");
        }

        // Compose would create the containers with an empty password or volume path.
        if (loaded.Output.Contains("variable is not set", StringComparison.Ordinal))
        {
            throw Refuse("its files use a variable that is not set. Define every variable in the project's .env file.");
        }

        WrongStateException Refuse(string reason) => new($"Cannot update {project.Describe()}: {reason}");
    }

    private async Task<string?> PullAsync(List<string> tags, CancellationToken cancellationToken)
    {
        // podman-compose ignores a pull that fails.
        List<string[]> commands = project.UsesPodman
            ? tags.ConvertAll(tag => (string[])["podman", "pull", "--quiet", "--", tag])
            : [project.CreateCommand(["pull", "--quiet", .. ComposeProject.GetServices(project.Pullable)])];
        foreach (var command in commands)
        {
            var result = await detached.RunAsync(handle, command, Limit, cancellationToken);
            if (result.DescribeFailure($"The pull for {project.Describe()}") is { } error)
            {
                return error;
            }
        }

        return null;
    }

    private async Task<string?> ReadImageIdAsync(string tag, CancellationToken cancellationToken)
    {
        var result = await RunAsync(
            [project.Engine, "image", "inspect", "--format", "{{.ID}}", "--", tag],
            cancellationToken
        );
        // Warnings can precede the ID.
        return result.ExitCode == 0 ? ComposeProject.ParseImageId(result.Output.Trim().Split('\n')[^1]) : null;
    }

    private async Task<string?> TagAsync(string id, string tag, CancellationToken cancellationToken)
    {
        var result = await RunAsync([project.Engine, "tag", "--", id, tag], cancellationToken);
        return result.ExitCode == 0
            ? null
            : $"Could not set the tag {tag}. Output: {UpdateText.ShowOutput(result.Output)}";
    }

    private Task<CommandOutput> RunAsync(IReadOnlyList<string> command, CancellationToken cancellationToken) =>
        shell.RunAsync(handle, command, QueryTimeout, cancellationToken);
}
