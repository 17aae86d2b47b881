using System.Collections.Frozen;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Assistant.Chat;

/// <summary>Maps an action and its targets to the tool calls that perform it.</summary>
internal sealed class ActionCallBuilder(ActionClause clause, DateTimeOffset now)
{
    private static readonly FrozenDictionary<ActionKind, string> NodeTools = new Dictionary<ActionKind, string>
    {
        [ActionKind.Start] = "wake_node",
        [ActionKind.Shutdown] = "shutdown_node",
        [ActionKind.Stop] = "shutdown_node",
        [ActionKind.Restart] = "reboot_node",
        [ActionKind.Evacuate] = "evacuate_node",
        [ActionKind.Destroy] = "remove_node",
    }.ToFrozenDictionary();

    private static readonly ActionKind[] BulkActions =
    [
        ActionKind.Start,
        ActionKind.Shutdown,
        ActionKind.Stop,
        ActionKind.Restart,
        ActionKind.Snapshot,
        ActionKind.Backup,
    ];

    private TokenizedText Input => clause.Input;

    private bool IsForced => Input.HasPhrase("force", "forcefully", "forcibly", "hard", "pull the plug");

    private ActionKind Kind => clause.Kind is ActionKind.Shutdown && IsForced ? ActionKind.Stop : clause.Kind;

    // "Shut down the VM on pve2" must not shut down pve2.
    private bool MayMeanAGuest => Input.HasAny("on", "in", "of", "from", "at", "vm", "container", "guest");

    /// <summary>Returns null if the action is not supported.</summary>
    public Intent? Build()
    {
        if (BulkActions.Contains(Kind) && new GuestSelectorParser(clause).Parse() is { } selector)
        {
            return BuildBulkAction(selector);
        }

        var targets = clause.Mentions.Where(m => !clause.IsDestination(m)).ToList();
        var guests = targets.Where(m => m.Guest is not null).DistinctBy(m => (m.Cluster, m.Guest!.Vmid)).ToList();
        return Kind switch
        {
            ActionKind.Create or ActionKind.Restore => null,
            _ when guests.Count > 0 => Kind is ActionKind.Evacuate ? null : BuildForGuests(guests),
            _ when targets.Find(m => m.Node is not null) is { } node => BuildNodeAction(node),
            ActionKind.Start when MeansCluster() => CreateClusterAction("start_cluster"),
            ActionKind.Shutdown or ActionKind.Stop when MeansCluster() => CreateClusterAction("shutdown_cluster"),
            // Asking for the guest would drop the condition, and this may be no request: "stop me if you have heard this".
            _ when targets.Count == 0 && Input.HasAny("if", "unless") => null,
            _ => AskForTarget(),
        };
    }

    private bool MeansCluster() =>
        clause is { Mentions.Count: 0, Clusters.Count: 1 } && Input.HasAny("cluster") && !MayMeanAGuest;

    private Intent.ToolCalls CreateClusterAction(string tool) => new([new(tool, [])], IsExact: true) { Action = Kind };

    private Intent.ToolCalls BuildBulkAction(JsonObject selector)
    {
        var action = Facets.Format(Kind);
        var arguments = clause.Mentions is [var first, ..]
            ? TargetArguments.InCluster(first, clause.Clusters, ("action", action), ("selector", selector))
            : new() { ["action"] = action, ["selector"] = selector };
        return new([new("bulk_guests", arguments)], IsExact: true) { Action = Kind };
    }

    private Intent BuildNodeAction(Mention node)
    {
        var name = node.Node!.Name;
        var isDrain = Kind is ActionKind.Migrate && Input.HasAny("everything", "all", "guests", "off");
        if (!NodeTools.TryGetValue(isDrain ? ActionKind.Evacuate : Kind, out var tool))
        {
            return AskForTarget();
        }

        if (tool is "shutdown_node" && MayMeanAGuest)
        {
            return new Intent.DirectReply(
                $"{name} is a node. To power it off, say “shut down {name}”. "
                    + $"To shut down only its guests, say “shut down all guests on {name}”."
            );
        }

        // "Restart the VM on pve2" must not reboot pve2.
        if (tool is "reboot_node" && Input.HasPhrase("vm on", "container on", "guest on", "ct on", "thing on"))
        {
            return AskForTarget();
        }

        JsonArray destinations = [.. clause.FindNodesAfter("to", "onto", "and").Except([node]).Select(m => m.Called)];
        var targetNodes = tool is "evacuate_node" && destinations.Count > 0 ? destinations : null;
        return clause.CreateChange(tool, node, ("node", name), ("target_nodes", targetNodes));
    }

    /// <summary>A guest that the action does not apply to stays unaccounted for, as db does in "web 4 GB and db 8 GB".</summary>
    private Intent BuildForGuests(List<Mention> guests)
    {
        var between = Input.Words.Take(guests[^1].At).Skip(guests[0].At);
        var appliesToAll = Kind switch
        {
            ActionKind.Rollback or ActionKind.DeleteSnapshot or ActionKind.Clone or ActionKind.Rename => false,
            ActionKind.Migrate => ListDestinationNodes().Count == 1,
            ActionKind.Change or ActionKind.Resize => between.All(word =>
                word is TokenizedText.NamePlaceholder or "" or "and" or "the"
            ),
            _ => true,
        };
        var targets = appliesToAll ? guests : [guests[0]];
        var intent = ActionClause.Combine(targets.ConvertAll(BuildForGuest));
        return intent is Intent.ToolCalls calls ? calls with { OtherTargets = targets[1..] } : intent;
    }

    private Intent BuildForGuest(Mention guest)
    {
        var isVm = guest.Guest!.Type is GuestType.Vm;
        var isPaused = isVm && guest.Guest.Status is GuestStatus.Paused or GuestStatus.Suspended;
        return Kind switch
        {
            ActionKind.Start when isPaused => Create("resume_vm"),
            ActionKind.Start => Create(isVm ? "start_vm" : "start_container"),
            ActionKind.Shutdown => Create(isVm ? "shutdown_vm" : "shutdown_container"),
            ActionKind.Stop => Create(isVm ? "stop_vm" : "stop_container"),
            ActionKind.Restart => WarnIfForced(Create(isVm ? "restart_vm" : "restart_container")),
            ActionKind.Suspend => Create("suspend_vm"),
            ActionKind.Resume => Create("resume_vm"),
            ActionKind.Unlock => Create("unlock_guest"),
            ActionKind.Destroy => Create(isVm ? "destroy_vm" : "destroy_container"),
            ActionKind.Backup => BuildBackup(guest),
            ActionKind.Migrate => BuildMigration(guest),
            ActionKind.Clone or ActionKind.Rename => BuildWithNewName(guest),
            ActionKind.Resize or ActionKind.Change => new GuestChangeCallBuilder(clause, guest).Build(),
            ActionKind.Snapshot => new SnapshotCallBuilder(clause, guest).BuildNew(now),
            _ => new SnapshotCallBuilder(clause, guest).BuildForExisting(),
        };

        Intent.ToolCalls Create(string tool) => clause.CreateChange(tool, guest);
    }

    private Intent.ToolCalls WarnIfForced(Intent.ToolCalls restart)
    {
        var warning = $"I can only reboot it cleanly. If that hangs, say “force stop {restart.Target!.Called}”.";
        return IsForced ? restart with { Preamble = $"{restart.Preamble} {warning}".TrimStart() } : restart;
    }

    private Intent.ToolCalls BuildBackup(Mention guest)
    {
        var storage = clause.Mentions.FirstOrDefault(m => m.Storage is not null && clause.IsDestination(m));
        var mode = Input.HasAny("mode") ? Input.Words.FirstOrDefault(word => word is "stop" or "suspend") : null;
        return clause.CreateChange("backup_guest", guest, ("storage", storage?.Storage!.Name), ("mode", mode));
    }

    private List<Mention> ListDestinationNodes() =>
        [.. clause.Mentions.Where(m => m.Node is not null).Except(clause.FindNodesAfter("from"))];

    private Intent BuildMigration(Mention guest)
    {
        var nodes = ListDestinationNodes().FindAll(node => node != guest);
        if ((nodes.Find(clause.IsDestination) ?? nodes.LastOrDefault()) is not { Node.Name: var destination })
        {
            return new Intent.DirectReply($"Which node should I migrate {guest.Called} to?");
        }

        bool? online = Input.HasAny("offline") ? false : null;
        return clause.CreateChange("migrate_guest", guest, ("target_node", destination), ("online", online));
    }

    private Intent BuildWithNewName(Mention guest)
    {
        var name = clause.FindNewName() is { } word && !Vocabulary.IsStopWord(word) ? word : null;
        bool? isFull = Input.HasAny("full", "linked") ? Input.HasAny("full") : null;
        var node = clause.FindNodesAfter("on", "onto").Find(m => m != guest)?.Called;
        var change =
            Kind is ActionKind.Clone
                ? clause.CreateChange("clone_guest", guest, ("name", name), ("full", isFull), ("target_node", node))
                : clause.CreateChange("update_guest", guest, ("name", name));
        var subject = Kind is ActionKind.Clone ? $"the clone of {guest.Called}" : guest.Called;
        return name is null ? ActionClause.Ask($"What should {subject} be called?", change, "name") : change;
    }

    private Intent.DirectReply AskForTarget() =>
        new(
            Kind switch
            {
                ActionKind.Evacuate => "Which node should I drain?",
                ActionKind.Backup => "Which guest should I back up?",
                ActionKind.Shutdown => "Which guest should I shut down? Give its name or ID.",
                ActionKind.Rollback or ActionKind.DeleteSnapshot => "Which guest has the snapshot?",
                _ => $"Which guest should I {Facets.Format(Kind)}? Give its name or ID.",
            }
        );
}
