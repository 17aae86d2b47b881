using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>The result of a change or undo. <c>passwords</c> has the names of those that a user can view in the guest's history.</summary>
public sealed record GuestChangeResult(
    Guid Id,
    GuestChangeState State,
    string Message,
    IReadOnlyList<string> Passwords,
    UndoCall? Undo
)
{
    /// <summary>The address to open, from the first URL check of a verified change.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Url { get; init; }
}

/// <summary>A guest's latest changes, and the end of the output of one of them.</summary>
public sealed record GuestChangeHistory(IReadOnlyList<GuestChange> Items, string? Output);

/// <summary>Tools that write files and run a script inside a guest, after a user has seen all of it.</summary>
internal sealed class GuestChangeTools(
    TargetResolver resolver,
    GuestChangePlanner planner,
    GuestChangeRunner runner,
    GuestChangeRetention retention,
    GuestChangeChecker checker,
    GuestChangeStore store
)
{
    public const string ChangeTool = "change_guest";
    public const string UndoTool = "undo_guest_change";

    [Limit("Seconds for the script of a change inside a guest, and for its reload command")]
    public const int MaxTimeoutSeconds = 7200;

    private const int Day = 86_400;
    private const int MaxListed = 10;

    [Tool(
        Tier.Orange,
        Scope = ScopeAccess.AnyScope,
        SnapshotFirst = true,
        TimeoutSeconds = Day,
        PlansManyGuests = true,
        Raise = nameof(RaiseChange),
        Outline = nameof(OutlineChange)
    )]
    [Description(
        "Installs, configures or repairs software inside a Linux guest. It writes the files, runs the script (after a snapshot) "
            + "and the reload command as root, and runs the checks; a failure restores the files. The user approves the diff "
            + "and the script. Read a file before you edit it; redacted lines cannot change. Put configuration in files, not "
            + "in the script, which has no undo, and always add a check. To edit a file that a package creates, install "
            + "the package in an earlier step. {{generate:NAME}} in files and the script becomes a password that only the user "
            + "can view, the same within one call. A key file can only be created."
    )]
    [Examples(
        "edit a configuration file inside {guest} and reload the service",
        "edit /etc/app/app.ini in {guest}",
        "install the software {name} inside {guest} with a script",
        "add a reverse proxy route to the nginx configuration in {guest}",
        "raise the upload limit in the config file of {guest}",
        "write a Docker Compose file in {guest} and deploy it",
        "add a DNS record to the dnsmasq file in {guest}"
    )]
    [ReadBack("the checks that the plan states")]
    [Title("Change files and software in guest")]
    [Phrase("{own}apply “{title}” in {guest}", "change files or software in {guest}")]
    [Traits(ToolTraits.Slow | ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks | ToolTraits.StaysInSimulator)]
    [OfferedTo(Audiences.LargeChat)]
    [ReportsTargets]
    [ReturnsFileContent]
    public async Task<Planned<GuestChangeResult>> ChangeGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("for the guest's history"), Length(1, 80)] string title,
        [MaxLength(GuestChangeRequest.MaxFiles)] FileChange[]? files = null,
        [Description("runs once with sh -e, or bash -e after #!/bin/bash; no input"), MaxLength(PlanBlock.MaxLength)]
            string? script = null,
        [
            Description(
                "applies the files, and runs again after their restore, e.g. nginx -t && systemctl reload nginx"
            ),
            MaxLength(2000)
        ]
            string? reload = null,
        [Description("run inside the guest"), MaxLength(10)] GuestCheck[]? checks = null,
        [Description("fail if a service, container or port stops working; false if that is intended")]
            bool compare = true,
        bool restoreOnFailure = true,
        bool snapshot = true,
        [Description("seconds for the script"), Range(10, MaxTimeoutSeconds)] int timeoutS = 900,
        [Description("seconds for the checks to pass"), Range(20, 1800)] int checkTimeoutS = 60,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var request = CreateRequest(files, script, reload, checks, compare, restoreOnFailure, timeoutS) with
        {
            CheckTimeout = TimeSpan.FromSeconds(checkTimeoutS),
        };
        var plan = await planner.PlanAsync(handle, title, request, snapshot, cancellationToken);
        return new(plan, (run, cancellationToken) => ApplyAsync(handle, title, request, run, cancellationToken));
    }

    [Tool(Tier.Orange, Scope = ScopeAccess.AnyScope, TimeoutSeconds = Day, PlansManyGuests = true)]
    [Description(
        "Restores the files that a change_guest call wrote, byte for byte, and repeats its reload command. A script's other effects remain."
    )]
    [Examples(
        "undo the file edit inside {guest}",
        "restore the configuration files that Jarvis edited in {guest}",
        "revert the edited config file in {guest}",
        "take back the edit of the nginx configuration in {guest}"
    )]
    [ReadBack("the restored files")]
    [Title("Undo change in guest")]
    [Phrase("undo a change of files in {guest}")]
    [Traits(ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks | ToolTraits.StaysInSimulator)]
    [ReportsTargets]
    [ReturnsFileContent]
    public async Task<Planned<GuestChangeResult>> UndoGuestChangeAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("the ID from list_guest_changes; default: the newest that can be undone"), Length(32, 36)]
            string? change = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var undo = await planner.PlanUndoAsync(handle, change, cancellationToken);
        return new(undo.Plan, async (run, cancellationToken) =>
            CreateResult(handle, await runner.UndoAsync(handle, undo.ChangeId, run, cancellationToken))
        );
    }

    [Tool(Tier.Green, Scope = ScopeAccess.AnyScope, MinRole = Role.Operator)]
    [Description(
        "The latest change_guest calls on a guest, and the output of one's script, such as to see why it failed."
    )]
    [Examples(
        "which files did Jarvis edit inside {guest}",
        "show the output of the install script in {guest}",
        "list the reviewed file edits of {guest}",
        "what did the script print in {guest}"
    )]
    [Title("List changes inside guest")]
    [Headline("{items#change} inside the guest.", "Jarvis has made no changes inside the guest.")]
    [ShowTable("items", "startedAt | title | state | files")]
    [ShowLog("output")]
    [ReturnsFileContent]
    public async Task<GuestChangeHistory> ListGuestChangesAsync(
        [Target(Kind.Guest, NoSelector = true)] GuestRef guest,
        [Description("the ID of the change whose output to return; default: the newest"), Length(32, 36)]
            string? change = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var changes = await store.ListAsync(handle.Cluster, handle.Vmid, cancellationToken);
        var selected = change is null
            ? changes.FirstOrDefault()
            : changes.Find(candidate => Guid.TryParse(change, out var id) && candidate.Id == id)
                ?? throw new WrongStateException($"{handle.Guest.DisplayName} has no such change.", "change");
        var details = selected is null
            ? null
            : await store.FindAsync(handle.Cluster, handle.Vmid, selected.Id, cancellationToken);
        return new(change is null ? [.. changes.Take(MaxListed)] : [selected!], details?.Output);
    }

    private static GuestChangeRequest CreateRequest(
        FileChange[]? files,
        string? script,
        string? reload,
        GuestCheck[]? checks,
        bool compare,
        bool restoreOnFailure,
        int timeoutS
    ) =>
        new(files, script, reload, checks)
        {
            Compare = compare,
            RestoreOnFailure = restoreOnFailure,
            Timeout = TimeSpan.FromSeconds(timeoutS),
        };

    private static Raised? RaiseChange(string? script, string? reload, GuestCheck[]? checks) =>
        GuestChangeRequest
            .ListCommands(script, reload, checks)
            .Select(ShellTools.RaiseExecuteCommand)
            .FirstOrDefault(raised => raised is not null);

    private static StepOutline OutlineChange(
        FileChange[]? files,
        string? script,
        string? reload,
        GuestCheck[]? checks,
        bool compare,
        bool restoreOnFailure,
        bool snapshot,
        int timeoutS
    ) =>
        GuestChangePlanner.Outline(
            CreateRequest(files, script, reload, checks, compare, restoreOnFailure, timeoutS),
            snapshot
        );

    private async Task<GuestChangeResult> ApplyAsync(
        GuestHandle handle,
        string title,
        GuestChangeRequest request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var change = await retention.RunAsync(
            handle,
            run,
            () => runner.ChangeAsync(handle, title, request, run, cancellationToken),
            cancellationToken
        );
        var isVerified = change.State is GuestChangeState.Verified;
        return CreateResult(handle, change) with
        {
            Url = isVerified ? await checker.FindUrlAsync(handle, request, cancellationToken) : null,
        };
    }

    private static GuestChangeResult CreateResult(GuestHandle handle, GuestChange change) =>
        new(
            change.Id,
            change.State,
            change.Message,
            change.Passwords,
            change.CanUndo ? UndoCall.Create(UndoTool, handle, new() { ["change"] = change.Id.ToString() }) : null
        );
}
