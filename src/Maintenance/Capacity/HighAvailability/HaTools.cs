using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Operations.ProxmoxSettings;
using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Capacity;

/// <summary>An HA resource after a change. <c>RequestedState</c> is null once the guest is removed from HA.</summary>
public sealed record HaResourceReport(string Cluster, [Unit(UnitKind.GuestId)] int Vmid, string? RequestedState)
{
    public UndoCall? Undo { get; init; }
}

/// <summary>Tools that add guests to HA and remove them. Neither changes a guest's power state or node.</summary>
[RequiresIntegration(Integration.Ha)]
internal sealed class HaTools(TargetResolver resolver, DependencyService dependencies, SettingWriter writer)
{
    private const string ObjectKind = "ha-resource";
    private const string AddUndo = "remove the guest from HA";
    private const string Started = "started";
    private const string Stopped = "stopped";

    [
        Tool(Tier.Red, Outside = false, Scope = ScopeAccess.WholeClusters, StepUndo = AddUndo),
        Description(
            "Adds a guest to high availability (HA), so that it restarts on another node if its node fails. "
                + "A running guest keeps running, and a stopped guest stays stopped."
        )
    ]
    [Examples(
        "add {guest} to HA",
        "make {guest} highly available",
        "enable high availability for {guest}",
        "put {guest} under HA management",
        "turn on failover for {guest}"
    )]
    [ReadBack("the HA resources")]
    [Phrase("add {guest} to HA")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("guest.ha")]
    [NeedsPrivileges(AclPaths.Root, "Sys.Console")]
    public async Task<Planned<HaResourceReport>> AddToHaAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("an existing HA group, before Proxmox VE 9"), Length(1, 64)] string? group = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var (name, node) = (handle.Guest.DisplayName, handle.Guest.Node);
        if (handle.Guest.Template)
        {
            throw new WrongStateException($"Cannot add {name} to HA: it is a template.");
        }

        RequireQuorum(handle);
        if (await FindResourceAsync(handle, cancellationToken) is not null)
        {
            throw new WrongStateException($"{name} is already an HA resource.");
        }

        var state = await ReadPowerStateAsync(handle, cancellationToken);
        var config = await handle.ReadConfigAsync(cancellationToken);
        var input = await ReadInputAsync(handle, cancellationToken);
        if (input.Ha.IsInMaintenance(node))
        {
            throw new WrongStateException($"HA would move {name} off {node}, which is in maintenance mode.");
        }

        var haGroup = group is null ? null : await GetGroupAsync(handle, group, cancellationToken);
        var placement = haGroup is null
            ? HaPlacement.FromRules(handle.Sid, input.Ha.Rules, [.. input.Ha.Resources, new() { Sid = handle.Sid }])
            : HaPlacement.FromGroup(haGroup);
        RequireStaysOnNode(handle, placement, haGroup is null ? null : "group");
        input = input with
        {
            Ha = haGroup is null ? input.Ha : input.Ha with { Groups = [.. input.Ha.Groups, haGroup] },
            Configs = new Dictionary<int, IReadOnlyDictionary<string, string>> { [handle.Vmid] = config.Settings },
        };
        input = await NodeLossReader.AddNodeFactsAsync(input, new(handle.Cluster, handle.Client), cancellationToken);

        List<PlanWarning> warnings = [.. FailoverWarnings.Find(input, handle.Guest, haGroup?.Group)];
        if (input.View.Nodes.Count > 1)
        {
            warnings.Add(
                $"A node with HA guests fences itself when it loses quorum: {node} then resets after about a minute, "
                    + "which stops all its guests."
            );
        }

        warnings.Add(
            PlanWarning.Note(
                state == Started
                    ? "HA starts the guest again if it is shut down from inside. Shut it down in Jarvis or Proxmox instead."
                    : "HA keeps the guest stopped until you start it, and ignores Start at boot."
            )
        );
        var inGroup = haGroup is null ? "" : $", in the group {haGroup.Group}";
        var headline = $"Add {name} to HA{inGroup}";
        var plan = new Plan
        {
            Summary = $"{headline}. It {(state == Started ? "keeps running" : "stays stopped")} on {node}.",
            Headline = headline,
            Changes = [new("HA state", "not managed", state)],
            WarningDetails = warnings,
            Undo = AddUndo,
            Binds = [state],
            BindsOnlyState = true,
        };
        return new(plan, (run, cancellationToken) => AddAsync(handle, state, group, run, cancellationToken));
    }

    [
        Tool(Tier.Red, Outside = false, Scope = ScopeAccess.WholeClusters),
        Description("Removes a guest from high availability (HA). The guest is neither stopped nor deleted.")
    ]
    [Examples(
        "remove {guest} from HA",
        "take {guest} out of high availability",
        "turn off failover for {guest}",
        "{guest} should no longer be managed by HA"
    )]
    [ReadBack("the HA resources")]
    [Phrase("remove {guest} from HA")]
    [Traits(ToolTraits.PublicPlan)]
    [CausesEvents("guest.ha")]
    [NeedsPrivileges(AclPaths.Root, "Sys.Console")]
    public async Task<Planned<HaResourceReport>> RemoveFromHaAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var name = handle.Guest.DisplayName;
        RequireQuorum(handle);
        var resource = await FindResourceAsync(handle, cancellationToken)
            ?? throw StateErrors.AlreadyDone($"{name} is not an HA resource.");
        if (handle.Guest.HaState is "migrate" or "relocate" or "fence")
        {
            throw new WrongStateException($"HA is moving {name} to another node. Try again when it has finished.");
        }

        List<PlanWarning> warnings = [$"{name} will no longer restart automatically after a crash or a node failure."];
        var config = await handle.ReadConfigAsync(cancellationToken);
        if (HaScheduler.IsStarted(resource) && config.Settings.GetValueOrDefault("onboot") is not "1")
        {
            warnings.Add("Start at boot is off, so the guest will stay stopped after its node reboots.");
        }

        var rules = HaPlacement.GetRules(handle.Sid, await NodeLossReader.ReadRulesAsync(handle.Client)).ToList();
        warnings.AddRange(
            from rule in rules
            select PlanWarning.Note(
                rule.Resources == handle.Sid
                    ? $"Proxmox deletes the HA rule {rule.Rule}, which has no other guest."
                    : $"Proxmox also removes the guest from the HA rule {rule.Rule}."
            )
        );
        var headline = $"Remove {name} from HA";
        var plan = new Plan
        {
            Summary = $"{headline}. It is not stopped or moved.",
            Headline = headline,
            Changes = [new("HA state", resource.State ?? Started, "not managed")],
            WarningDetails = warnings,
            Undo = resource.Group is { } group ? $"add the guest to HA, in the group {group}" : "add the guest to HA",
        };

        // Adding the guest again would not restore its rules.
        var undo = rules.Count == 0 ? CreateAddCall(handle, resource) : null;
        return new(plan, (run, cancellationToken) => RemoveAsync(handle, undo, run, cancellationToken));
    }

    /// <summary>Returns null if the resource has a state or an option that adding it again would not restore.</summary>
    private static UndoCall? CreateAddCall(GuestHandle handle, HaResource resource)
    {
        var hasDefaults =
            (HaScheduler.IsStarted(resource) || resource.State == Stopped)
            && resource
                is { MaxRestart: null or 1, MaxRelocate: null or 1, Failback: null or true, Comment: null or "" };
        if (!hasDefaults)
        {
            return null;
        }

        return UndoCall.Create(
            "add_to_ha",
            handle,
            resource.Group is null ? null : new() { ["group"] = resource.Group }
        );
    }

    private static async Task<HaResource?> FindResourceAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        (await handle.Client.GetHaResourcesAsync(TimeSpan.Zero, cancellationToken)).FirstOrDefault(r =>
            r.Sid == handle.Sid
        );

    /// <summary>Returns the HA state that leaves the guest as it is. Proxmox's default would start a stopped guest.</summary>
    private static async Task<string> ReadPowerStateAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        (await TargetResolver.RequireUnlockedAsync(handle, cancellationToken)).Status switch
        {
            "running" => Started,
            "stopped" => Stopped,
            _ => throw new WrongStateException($"Cannot add {handle.Guest.DisplayName} to HA: its status is unknown."),
        };

    private static void RequireQuorum(GuestHandle handle)
    {
        if (handle.Cluster.Current.View.Header.Quorate is false)
        {
            throw new WrongStateException("Cannot change the HA configuration: the cluster has no quorum.")
            {
                Cause = CauseCode.NoQuorum,
            };
        }
    }

    private static async Task<HaGroup> GetGroupAsync(
        GuestHandle handle,
        string name,
        CancellationToken cancellationToken
    )
    {
        var groups = await NodeLossReader.ReadGroupsAsync(handle.Client, cancellationToken)
            ?? throw new WrongStateException(
                "Proxmox VE 9 has replaced HA groups with rules. Add the guest without a group, and then add it to a "
                    + "rule in Proxmox.",
                "group"
            );
        return groups.FirstOrDefault(group => group.Group == name)
            ?? throw new WrongStateException(
                $"There is no such HA group. Available: {PlanText.FormatList(groups.Select(g => g.Group))}.",
                "group"
            );
    }

    /// <summary>HA migrates a guest off a node that its group or rule does not prefer, which restarts a container.</summary>
    private static void RequireStaysOnNode(GuestHandle handle, HaPlacement? placement, string? argument)
    {
        var online = handle.Cluster.Current.View.Nodes.Where(n => n.Status is NodeStatus.Online).Select(n => n.Name);
        if (placement?.DescribeConflict(handle.Guest.Node, [.. online]) is { } conflict)
        {
            var message =
                $"HA would move {handle.Guest.DisplayName} off {handle.Guest.Node}: {conflict}. Migrate it first.";
            throw argument is null ? new WrongStateException(message) : new WrongStateException(message, argument);
        }
    }

    private async Task<HaResourceReport> AddAsync(
        GuestHandle handle,
        string state,
        string? group,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        // HA enforces the state, so an outdated one would start or stop the guest.
        if (await ReadPowerStateAsync(handle, cancellationToken) != state)
        {
            throw new WrongStateException(
                $"{handle.Guest.DisplayName} was started or stopped since the plan. Try again."
            );
        }

        RequestParameters values = new() { ["state"] = [state], ["group"] = group is null ? [] : [group] };
        var call = SettingCall.ForTool(SettingObject.Post, ObjectKind, handle.Sid, values);
        await writer.WriteAsync(call, handle.Cluster, run, cancellationToken);
        return new(handle.Cluster.Key, handle.Vmid, state) { Undo = UndoCall.Create("remove_from_ha", handle) };
    }

    private async Task<NodeLossInput> ReadInputAsync(GuestHandle handle, CancellationToken cancellationToken)
    {
        try
        {
            return await NodeLossReader.ReadAsync(
                resolver,
                dependencies,
                handle.Cluster,
                handle.Guest.Node,
                handle.Vmid,
                cancellationToken
            );
        }
        catch (ReadFailedException e)
        {
            throw new WrongStateException($"Cannot read the HA configuration. {e.Message}");
        }
    }

    private async Task<HaResourceReport> RemoveAsync(
        GuestHandle handle,
        UndoCall? undo,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var call = SettingCall.ForTool(SettingObject.Delete, ObjectKind, handle.Sid, []);
        await writer.WriteAsync(call, handle.Cluster, run, cancellationToken);
        return new(handle.Cluster.Key, handle.Vmid, null) { Undo = undo };
    }
}
