using Jarvis.Maintenance.Apps;

namespace Jarvis.Maintenance.Updates;

/// <summary>What a request updates in one guest. <c>Refusals</c> has a sentence for each part that it must leave out.</summary>
internal sealed record UpdateSelection(
    bool Packages,
    IReadOnlyList<ComposeProject> Projects,
    CommunityScript? Script,
    IReadOnlyList<string> Refusals
)
{
    public bool IsEmpty => !Packages && Projects.Count == 0 && Script is null;

    /// <summary>Explains an empty selection.</summary>
    public string SkipReason =>
        Refusals.Count > 0 ? string.Join(' ', Refusals) : "It has no such Compose project or community script.";

    /// <summary>Explains why the apps in a guest are not known. Returns null if they are.</summary>
    public static string? DescribeUnread(GuestInspection inspection) =>
        inspection.Report switch
        {
            null => inspection.Error,
            { Docker.Status: SectionStatus.Stopped } report => report.DescribeUnknown(AppKind.Podman),
            var report => report.DescribeUnknown(AppKind.Docker) ?? report.DescribeUnknown(AppKind.Podman),
        };

    /// <summary>Explains why the packages of a guest cannot be upgraded. Returns null if they can.</summary>
    public static string? FindPackageObstacle(GuestUpdateRequest request, GuestSystem system) =>
        system.OtherManager switch
        {
            _ when system.UsesApt => null,
            null => GuestSystem.UnsupportedReason,
            ApkPackageProgram when request.Options.SecurityOnly => "apk cannot install only security updates.",
            _ => null,
        };

    /// <param name="request">The request.</param>
    /// <param name="system">The guest's operating system.</param>
    /// <param name="report">Null if the request includes no apps.</param>
    public static UpdateSelection Create(GuestUpdateRequest request, GuestSystem system, GuestReport? report)
    {
        var obstacle = request.Packages ? FindPackageObstacle(request, system) : null;
        var selection = new UpdateSelection(
            request.Packages && obstacle is null,
            [],
            null,
            obstacle is null ? [] : [obstacle]
        );
        if (report is null)
        {
            return selection;
        }

        var projects = ComposeProject.FindAll(report);
        var script = Infrastructure.Contains("script", report.Script?.Name) ? null : report.Script;
        selection = request.App is { } app
            ? SelectApp(app, request.Compose, projects, script)
            : selection with
            {
                Projects = request.Compose ? projects : [],
                Script = request.CommunityScript ? script : null,
            };
        return selection
            .Refuse(project => project.FindObstacle())
            .LeaveOutUnversionedDatabases(request.App)
            .LeaveOutSharedNetworks(report);
    }

    /// <summary>Leaves out the projects for which the function returns a reason.</summary>
    public UpdateSelection Refuse(Func<ComposeProject, string?> findObstacle)
    {
        var results = Projects.Select(project => (Project: project, Obstacle: findObstacle(project))).ToList();
        return this with
        {
            Projects = [.. results.Where(result => result.Obstacle is null).Select(result => result.Project)],
            Refusals =
            [
                .. Refusals,
                .. from result in results
                where result.Obstacle is not null
                select $"Jarvis cannot update {result.Project.Describe()}: {result.Obstacle}.",
            ],
        };
    }

    /// <summary>A container of another project keeps the ID of its network's owner, and could never start again.</summary>
    private UpdateSelection LeaveOutSharedNetworks(GuestReport report)
    {
        var blocked = (
            from project in Projects
            from container in project.Pullable
            let affected = project.AddNetworkUsers(project.Running.Where(other => other.Image == container.Image))
            let user = report
                .Containers.Except(project.Running)
                .FirstOrDefault(other => other.Status is "running" && affected.Exists(other.UsesNetworkOf))
            where user is not null
            select (
                container,
                $"Jarvis cannot update {container.Compose!.Service}: {UpdateText.ShowName(user.Name)} is not in its "
                    + "Compose project, and would lose its network. Put both in one project."
            )
        ).ToList();
        return LeaveOut(blocked);
    }

    /// <summary>A new major version may not open the data, so the request must name the container or its service.</summary>
    private UpdateSelection LeaveOutUnversionedDatabases(string? app)
    {
        var blocked = (
            from project in Projects
            from container in project.Pullable
            where ComposeProject.IsUnversionedDatabase(container)
            where !project.Selected.Any(other => other.Image == container.Image && IsNamed(other))
            select (
                container,
                $"Jarvis does not update the database {container.Compose!.Service}: its tag has no version, so it could "
                    + "get a new major version. Put the major version in the tag, or update this app by itself."
            )
        ).ToList();
        return LeaveOut(blocked);

        bool IsNamed(GuestContainer container) =>
            string.Equals(container.Name, app, StringComparison.OrdinalIgnoreCase)
            || string.Equals(container.Compose!.Service, app, StringComparison.OrdinalIgnoreCase);
    }

    private UpdateSelection LeaveOut(List<(GuestContainer Container, string Reason)> blocked) =>
        this with
        {
            Projects =
            [
                .. Projects
                    .Select(project =>
                        project with
                        {
                            Selected = [.. project.Selected.Except(blocked.Select(entry => entry.Container))],
                        }
                    )
                    .Where(project => project.Pullable.Any()),
            ],
            Refusals = [.. Refusals, .. blocked.Select(entry => entry.Reason).Distinct()],
        };

    /// <summary>Matches a container, then a project, a community script and a service.</summary>
    private static UpdateSelection SelectApp(
        string app,
        bool wholeProject,
        List<ComposeProject> projects,
        CommunityScript? script
    )
    {
        var matches = FindContainers(container => container.Name);
        if (matches.Count == 0)
        {
            matches = projects.FindAll(project => IsApp(project.Name));
        }

        if (matches.Count == 0 && IsApp(script?.Name))
        {
            return new(false, [], script, []);
        }

        if (matches.Count == 0)
        {
            matches = FindContainers(container => container.Compose!.Service);
        }

        return matches.Count switch
        {
            1 => new(false, matches, null, []),
            0 => new(false, [], null, [$"It has no running Compose service and no community script named {app}."]),
            _ => new(
                false,
                [],
                null,
                [$"Several of its Compose projects have a service named {app}. Specify the container."]
            ),
        };

        bool IsApp(string? name) => string.Equals(name, app, StringComparison.OrdinalIgnoreCase);

        List<ComposeProject> FindContainers(Func<GuestContainer, string> getName) =>
            [
                .. from project in projects
                let container = project.Running.FirstOrDefault(c => IsApp(getName(c)))
                where container is not null
                select wholeProject ? project : project.Select(container),
            ];
    }
}
