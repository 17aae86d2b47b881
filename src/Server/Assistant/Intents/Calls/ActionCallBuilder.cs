using System.Collections.Frozen;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Jarvis.Server.Assistant.Intents.Parsing;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Assistant.Intents.Calls;

/// <summary>Maps an action and its targets to the tool calls that perform it.</summary>
internal sealed partial class ActionCallBuilder(
    TokenizedText input,
    IReadOnlyList<Mention> mentions,
    IReadOnlyList<ClusterView> clusters,
    DateTimeOffset now
)
{
    private static readonly FrozenSet<string> SnapshotAdjectives = WordLists.GetSet("snapshot-adjectives");
    private static readonly string[] MemoryAndCpuWords = WordLists.Get("memory-and-cpu-words");

    /// <summary>Phrases that refer to the "Start at boot" setting of a guest.</summary>
    public static readonly string[] StartAtBootPhrases = WordLists.Get("start-at-boot-phrases");

    private readonly bool _hasMultipleClusters = clusters.Count > 1;

    /// <summary>The targets that the message excludes from the action.</summary>
    public IReadOnlyList<Mention> Excluded { get; init; } = [];

    /// <summary>Builds the calls for an action. Returns null if the action is not supported.</summary>
    public Intent? Build(ActionKind actionKind, bool isExact)
    {
        var guests = mentions.Where(m => m.Guest is not null && !IsDestination(m)).ToList();
        var nodes = mentions.Where(m => m.Node is not null && m.Guest is null && !IsDestination(m)).ToList();
        if (
            ParseSelector() is { } selector
            && actionKind
                is ActionKind.Start
                    or ActionKind.Shutdown
                    or ActionKind.Stop
                    or ActionKind.Restart
                    or ActionKind.Snapshot
                    or ActionKind.Backup
        )
        {
            return BuildBulkAction(actionKind, selector, isExact);
        }

        if (guests.Count == 0 && nodes.Count > 0 && actionKind is not ActionKind.Create)
        {
            return BuildNodeAction(actionKind, nodes[0], isExact);
        }

        if (actionKind is ActionKind.Create)
        {
            return new Intent.DirectReply(
                "I cannot create a guest from the chat without a language model. "
                    + "Open Tools and choose create_vm or create_container, or clone a guest: “clone web as web2”."
            );
        }

        if (guests.Count == 0 && mentions.Count == 0 && input.HasAny("if", "unless"))
        {
            // Asking for the guest would drop the condition, and this may be no request: "stop me if you have heard this".
            return new Intent.Unrecognized();
        }

        if (guests.Count == 0)
        {
            return actionKind is ActionKind.Destroy && mentions is [{ Storage: not null } storage, ..]
                ? BuildSingleCall(
                    "delete_storage",
                    new() { ["storage"] = storage.Storage!.Name },
                    storage,
                    actionKind,
                    isExact
                )
                : new Intent.DirectReply(
                    $"{(Vocabulary.FindUnknownWords(input) is [var unknownWord] ? $"I found no guest called “{unknownWord}”. " : "")}{AskForTarget(actionKind)}"
                );
        }

        if (actionKind is ActionKind.Destroy && input.HasAny("snapshot", "snapshots"))
        {
            actionKind = ActionKind.DeleteSnapshot;
        }

        if (actionKind is ActionKind.Destroy && input.HasAny("backup", "backups"))
        {
            return new Intent.ToolCalls([new("get_backups", ArgumentsForGuest(guests[0]))], Topic.Backups, isExact)
            {
                Target = guests[0],
                Preamble =
                    $"To delete a backup, open the page of {guests[0].Guest!.Name}, which lists all of its backups.",
            };
        }

        return actionKind switch
        {
            ActionKind.Start
            or ActionKind.Shutdown
            or ActionKind.Stop
            or ActionKind.Restart
            or ActionKind.Suspend
            or ActionKind.Resume
            or ActionKind.Unlock
            or ActionKind.Destroy
            or ActionKind.Snapshot
            or ActionKind.Backup => BuildForEachGuest(guests, actionKind, isExact),
            ActionKind.Rollback => BuildSnapshotAction("rollback_snapshot", guests[0], actionKind, isExact),
            ActionKind.DeleteSnapshot => BuildSnapshotAction("delete_snapshot", guests[0], actionKind, isExact),
            ActionKind.Restore when input.HasAny("snapshot") => BuildSnapshotAction(
                "rollback_snapshot",
                guests[0],
                ActionKind.Rollback,
                isExact
            ),
            ActionKind.Restore => new Intent.ToolCalls(
                [new("get_backups", ArgumentsForGuest(guests[0]))],
                Topic.Backups,
                isExact
            )
            {
                Target = guests[0],
                Preamble =
                    $"To restore a backup, open the page of {guests[0].Guest!.Name} or specify the backup volume. "
                    + $"A restore never overwrites an existing guest.",
            },
            ActionKind.Migrate => BuildMigrations(guests, isExact),
            ActionKind.Clone => BuildClone(guests[0], isExact),
            ActionKind.Resize or ActionKind.Change => IsDiskChange(actionKind)
                ? BuildResize(guests[0], isExact)
                : BuildConfigChange(guests[0], isExact),
            ActionKind.Rename => FindWordAfter("to", "as") is { } name
                ? BuildSingleCall(
                    "update_guest",
                    ArgumentsForGuest(guests[0], ("name", name)),
                    guests[0],
                    actionKind,
                    isExact
                )
                : new Intent.DirectReply($"What should the new name of {guests[0].Guest!.Name} be?"),
            _ => null,
        };
    }

    private Intent? BuildNodeAction(ActionKind actionKind, Mention node, bool isExact)
    {
        var name = node.Node!.Name;
        return actionKind switch
        {
            ActionKind.Restart => BuildSingleCall(
                "reboot_node",
                ArgumentsForNode(node, ("node", name)),
                node,
                actionKind,
                isExact
            ),
            ActionKind.Evacuate
            or ActionKind.Migrate
                when actionKind is ActionKind.Evacuate || input.HasAny("everything", "all", "guests", "off") =>
                BuildSingleCall("evacuate_node", CreateEvacuationArguments(node), node, ActionKind.Evacuate, isExact),
            ActionKind.Destroy => BuildSingleCall(
                "remove_node",
                ArgumentsForNode(node, ("node", name)),
                node,
                actionKind,
                isExact
            ),
            ActionKind.Start => BuildSingleCall(
                "wake_node",
                ArgumentsForNode(node, ("node", name)),
                node,
                actionKind,
                isExact
            ),
            ActionKind.Shutdown or ActionKind.Stop => new Intent.DirectReply(
                $"{name} is a node. I can restart it (“restart {name}”) or migrate its guests (“evacuate "
                    + $"{name}”), but I cannot power it off. To shut down its guests, say “shut down all guests on {name}”."
            ),
            _ => new Intent.DirectReply(AskForTarget(actionKind)),
        };
    }

    private JsonObject CreateEvacuationArguments(Mention node)
    {
        var targetNodes = mentions
            .Where(m => m.Node is not null && m != node && m.At > 0 && input.Words[m.At - 1] is "to" or "onto" or "and")
            .Select(m => (JsonNode)m.Node!.Name)
            .ToArray();
        return targetNodes.Length == 0
            ? ArgumentsForNode(node, ("node", node.Node!.Name))
            : ArgumentsForNode(node, ("node", node.Node!.Name), ("target_nodes", new JsonArray(targetNodes)));
    }

    private Intent.ToolCalls BuildForEachGuest(List<Mention> guests, ActionKind actionKind, bool isExact) =>
        new(
            [.. guests.DistinctBy(g => (g.Cluster, g.Guest!.Vmid)).Select(g => CreateGuestCall(g, actionKind))],
            Topic.Action,
            isExact && guests.All(g => g.Exact)
        )
        {
            Target = guests[0],
            OtherTargets = [.. guests.Skip(1)],
            Action = actionKind,
            Preamble =
                actionKind is ActionKind.Restart && IsForced()
                    ? $"{DescribeGuess(guests)} I can only restart it cleanly. If that hangs, say “force stop {guests[0].Called}”.".TrimStart()
                    : DescribeGuess(guests),
        };

    private ToolCallRequest CreateGuestCall(Mention mention, ActionKind actionKind)
    {
        var isVm = mention.Guest!.Type is GuestType.Vm;
        return actionKind switch
        {
            ActionKind.Start when mention.Guest.Status is GuestStatus.Paused or GuestStatus.Suspended && isVm => new(
                "resume_vm",
                ArgumentsForGuest(mention)
            ),
            ActionKind.Start => new(isVm ? "start_vm" : "start_container", ArgumentsForGuest(mention)),
            ActionKind.Shutdown when IsForced() => new(isVm ? "stop_vm" : "stop_container", ArgumentsForGuest(mention)),
            ActionKind.Shutdown => new(isVm ? "shutdown_vm" : "shutdown_container", ArgumentsForGuest(mention)),
            ActionKind.Stop => new(isVm ? "stop_vm" : "stop_container", ArgumentsForGuest(mention)),
            ActionKind.Restart => new(isVm ? "restart_vm" : "restart_container", ArgumentsForGuest(mention)),
            ActionKind.Suspend => new("suspend_vm", ArgumentsForGuest(mention)),
            ActionKind.Resume => new("resume_vm", ArgumentsForGuest(mention)),
            ActionKind.Unlock => new("unlock_guest", ArgumentsForGuest(mention)),
            ActionKind.Destroy => new(isVm ? "destroy_vm" : "destroy_container", ArgumentsForGuest(mention)),
            ActionKind.Snapshot => new("create_snapshot", CreateSnapshotArguments(mention)),
            _ => new("backup_guest", CreateBackupArguments(mention)),
        };
    }

    private JsonObject CreateSnapshotArguments(Mention mention)
    {
        var arguments = ArgumentsForGuest(mention, ("name", ChooseSnapshotName()));
        if (
            input.HasPhrase(
                "with memory",
                "including memory",
                "with ram",
                "with its memory",
                "including ram",
                "include ram",
                "include memory"
            )
            && mention.Guest!.Type is GuestType.Vm
        )
        {
            arguments["with_memory"] = true;
        }

        return arguments;
    }

    private string ChooseSnapshotName()
    {
        var requestedName = input.HasPhrase("call it", "name it")
            ? FindWordAfter("it")
            : FindWordAfter("called", "named", "as", "name");
        // In "create snapshot before-move on nas", the hyphenated word is the snapshot name.
        requestedName ??= FindWordAfter("snapshot") is { } next && next.Contains('-') ? next : null;
        if (requestedName is not null && SanitizeSnapshotName(requestedName) is { } sanitized)
        {
            return sanitized;
        }

        return ParseSnapshotPurpose() is { } purpose
            ? SanitizeSnapshotName(purpose)!
            : $"jarvis-{now.UtcDateTime.ToString("yyyyMMdd-HHmm", CultureInfo.InvariantCulture)}";
    }

    private JsonObject CreateBackupArguments(Mention mention)
    {
        var arguments = ArgumentsForGuest(mention);
        if (mentions.FirstOrDefault(m => m.Storage is not null && m != mention && IsDestination(m)) is { } destination)
        {
            arguments["storage"] = destination.Storage!.Name;
        }

        if (input.HasAny("stop") && input.HasAny("mode"))
        {
            arguments["mode"] = "stop";
        }
        else if (input.HasAny("suspend") && input.HasAny("mode"))
        {
            arguments["mode"] = "suspend";
        }

        return arguments;
    }

    private Intent.ToolCalls BuildSnapshotAction(string tool, Mention guest, ActionKind actionKind, bool isExact)
    {
        var name = FindSnapshotName();
        return name is not null
            ? BuildSingleCall(tool, ArgumentsForGuest(guest, ("name", name)), guest, actionKind, isExact)
            : new Intent.ToolCalls([new("get_snapshots", ArgumentsForGuest(guest))], Topic.Snapshots, isExact)
            {
                Target = guest,
                Preamble =
                    $"Specify the snapshot, for example "
                    + $"“{(actionKind is ActionKind.Rollback ? "roll" : "delete the snapshot NAME of")} "
                    + $"{guest.Guest!.Name}{(actionKind is ActionKind.Rollback ? " back to NAME" : "")}”.",
            };
    }

    private string? FindSnapshotName()
    {
        if (
            FindWordAfter("called", "named", "snapshot", "to", "point") is { } after
            && !Vocabulary.IsStopWord(after)
            && after is not ("snapshot" or "last" or "latest" or "of" or "previous")
        )
        {
            return after;
        }

        if (
            FindWordBefore("snapshot") is { } before
            && !Vocabulary.IsStopWord(before)
            && !Vocabulary.IsCoreWord(before)
            && !SnapshotAdjectives.Contains(before)
        )
        {
            return before;
        }

        return null;
    }

    private Intent BuildMigrations(List<Mention> guests, bool isExact)
    {
        var first = BuildMigration(guests[0], isExact);
        if (first is not Intent.ToolCalls calls)
        {
            return first;
        }

        // With several destinations it is unclear which guest goes where, so the other guests stay unaccounted for.
        var others =
            mentions.Count(m => m.Node is not null && !IsOrigin(m)) == 1
                ? guests.DistinctBy(g => (g.Cluster, g.Guest!.Vmid)).Skip(1).ToList()
                : [];
        var migrations = others.Select(g => BuildMigration(g, isExact)).OfType<Intent.ToolCalls>();
        return calls with
        {
            Requests = [.. calls.Requests, .. migrations.SelectMany(m => m.Requests)],
            OtherTargets = others,
        };
    }

    private Intent BuildMigration(Mention guest, bool isExact)
    {
        var destination = mentions.FirstOrDefault(m => m.Node is not null && m != guest && IsDestination(m))
            ?? mentions.LastOrDefault(m => m.Node is not null && m != guest && !IsOrigin(m));
        if (destination is null)
        {
            return new Intent.DirectReply($"Which node should I migrate {guest.Guest!.Name} to?");
        }

        var arguments = ArgumentsForGuest(guest, ("target_node", destination.Node!.Name));
        if (input.HasPhrase("offline"))
        {
            arguments["online"] = false;
        }

        return BuildSingleCall("migrate_guest", arguments, guest, ActionKind.Migrate, isExact && destination.Exact);
    }

    private Intent BuildClone(Mention guest, bool isExact)
    {
        if (FindCloneName() is not { } name || Vocabulary.IsStopWord(name))
        {
            return new Intent.DirectReply($"What should the clone of {guest.Guest!.Name} be called?");
        }

        var arguments = ArgumentsForGuest(guest, ("name", name));
        if (input.HasAny("full", "linked"))
        {
            arguments["full"] = input.HasAny("full");
        }

        if (
            mentions.FirstOrDefault(m =>
                m.Node is not null && m != guest && input.Words.ElementAtOrDefault(m.At - 1) is "on" or "onto"
            ) is
            { } destination
        )
        {
            arguments["target_node"] = destination.Node!.Name;
        }

        return BuildSingleCall("clone_guest", arguments, guest, ActionKind.Clone, isExact);
    }

    private string? FindCloneName()
    {
        if (input.HasPhrase("call it", "name it"))
        {
            return FindWordAfter("it");
        }

        if (input.HasPhrase("call the", "name the"))
        {
            return FindWordAfter("one", "copy", "clone");
        }

        return FindWordAfter("called", "named", "as", "to", "name");
    }

    private Intent BuildResize(Mention guest, bool isExact)
    {
        if (ParseGibibytes() is not { } addGib)
        {
            return new Intent.DirectReply($"How many GiB should I add to the disk of {guest.Guest!.Name}?");
        }

        var disk = input.Words.FirstOrDefault(w => DiskName().IsMatch(w))
            ?? (guest.Guest!.Type is GuestType.Container ? "rootfs" : null);
        return disk is null
            ? new Intent.ToolCalls([new("get_guest_config", ArgumentsForGuest(guest))], Topic.Disk, isExact)
            {
                Target = guest,
                GrowByGib = isExact ? addGib : null,
                Preamble = isExact
                    ? null
                    : $"Specify the disk too, for example “add {addGib} GiB to scsi0 of {guest.Guest!.Name}”.",
            }
            : BuildSingleCall(
                "resize_disk",
                ArgumentsForGuest(guest, ("disk", disk), ("add_gib", addGib)),
                guest,
                ActionKind.Resize,
                isExact
            );
    }

    // "Enlarge" refers to a disk unless the message names memory or cores. "Change" refers to a disk only if the
    // message names one.
    private bool IsDiskChange(ActionKind actionKind) =>
        !input.HasAny(MemoryAndCpuWords)
        && (
            actionKind is ActionKind.Resize
            || input.HasAny("disk", "storage", "space", "rootfs")
            || input.Words.Any(w => DiskName().IsMatch(w))
        );

    private Intent BuildConfigChange(Mention guest, bool isExact)
    {
        var arguments = ArgumentsForGuest(guest);
        var guestView = guest.Guest!;
        var initialCount = arguments.Count;
        // "2 GB more" is relative to the current value. If that is unknown, the user must give the total.
        var isIncrease =
            input.HasAny("more", "another", "extra", "additional", "add")
            || input.HasPhrase("by") && input.HasAny("increase", "raise", "bump", "boost", "grow");
        var isDecrease = input.HasAny("reduce", "decrease", "lower") && input.HasAny("by");
        if (input.HasPhrase(StartAtBootPhrases))
        {
            arguments["onboot"] = !input.HasAny("not", "off", "no", "disable", "without", "stop", "never");
            return BuildSingleCall("update_guest", arguments, guest, ActionKind.Change, isExact);
        }

        if (ParseTags(guestView) is { } tags)
        {
            return BuildSingleCall(
                "update_guest",
                ArgumentsForGuest(guest, ("tags", tags)),
                guest,
                ActionKind.Change,
                isExact
            );
        }

        var requestedCores = ParseCores();
        if (requestedCores is { } number && !double.IsInteger(number))
        {
            return new Intent.DirectReply("The number of cores must be a whole number, so nothing was changed.");
        }

        int? cores = requestedCores is >= 1 and <= 512 ? (int)requestedCores : null;
        if (ParseMebibytes() is { } memory)
        {
            if (!isIncrease && !isDecrease)
            {
                arguments["memory_mib"] = memory;
            }
            else if (guestView.MaxMemory is { } current)
            {
                arguments["memory_mib"] = (current >> 20) + (isDecrease ? -memory : memory);
            }
        }

        if (cores is { } count)
        {
            if (!isIncrease && !isDecrease)
            {
                arguments["cores"] = count;
            }
            else if (guestView.MaxCpu is { } current)
            {
                arguments["cores"] = (int)current + (isDecrease ? -count : count);
            }
        }

        if (arguments.Count > initialCount)
        {
            return BuildSingleCall("update_guest", arguments, guest, ActionKind.Change, isExact);
        }

        return new Intent.DirectReply(
            (isIncrease || isDecrease) && (cores ?? ParseMebibytes()) is not null
                ? $"I don't know the current value for {guestView.Name}. What should the new total be?"
                : $"What should I change on {guestView.Name}? I can set its cores and memory, for example “give "
                    + $"{guestView.Name} 4 cores” or “set the memory of {guestView.Name} to 8 GB”."
        );
    }

    private double? ParseCores()
    {
        if (!input.HasAny("cores", "core", "cpus", "cpu", "processors", "vcpus", "vcpu"))
        {
            return null;
        }

        var index = input
            .Words.ToList()
            .FindIndex(w => w is "cores" or "core" or "cpus" or "cpu" or "processors" or "vcpus" or "vcpu");
        var before = input
            .Words.Take(index)
            .TakeLast(2)
            .Reverse()
            .Select(QuantityParser.ParseNumber)
            .FirstOrDefault(n => n is not null);
        return before ?? (FindWordAfter("to") is { } word ? QuantityParser.ParseNumber(word) : null);
    }

    // The guest's other tags are kept.
    private JsonArray? ParseTags(GuestView guest)
    {
        if (
            !input.HasAny("tag", "untag", "tags", "tagging")
            || (mentions.FirstOrDefault(m => m.Tag is not null)?.Tag ?? FindWordAfter("with", "as", "tag"))
                is not { } tag
            || Vocabulary.IsStopWord(tag)
        )
        {
            return null;
        }

        return new([
            .. (
                input.HasAny("untag", "remove", "delete", "drop")
                    ? guest.Tags.Where(t => t != tag)
                    : guest.Tags.Append(tag).Distinct(StringComparer.Ordinal)
            ).Select(t => (JsonNode)t),
        ]);
    }

    private Intent.ToolCalls BuildBulkAction(ActionKind actionKind, JsonObject selector, bool isExact)
    {
        var action = actionKind switch
        {
            ActionKind.Start => "start",
            ActionKind.Shutdown when IsForced() => "stop",
            ActionKind.Shutdown => "shutdown",
            ActionKind.Stop => "stop",
            ActionKind.Restart => "restart",
            ActionKind.Snapshot => "snapshot",
            _ => "backup",
        };
        return new(
            [
                new(
                    "bulk_guests",
                    mentions is [var first, ..]
                        ? ArgumentsForNode(first, ("action", action), ("selector", selector))
                        : new() { ["action"] = action, ["selector"] = selector }
                ),
            ],
            Topic.Action,
            isExact
        )
        {
            Action = actionKind,
        };
    }

    // Selects a group of guests: "everything on pico", "all vms tagged media", "the media pool". If only part of the
    // group is meant, the selector lists those guests by name.
    private JsonObject? ParseSelector()
    {
        if (ParseGroup() is not { } criterion)
        {
            return null;
        }

        var guests = clusters.SelectMany(c => c.Guests).Where(g => !g.Missing && criterion.Matches(g)).ToList();
        var type = ParseGuestType();
        var state = ParseStatus();
        var selected = guests
            .Where(g =>
                (type is null || g.Type == type)
                && (state is null || g.Status == state)
                && Excluded.All(m => m.Guest?.Vmid != g.Vmid)
            )
            .ToList();
        if (selected.Count == 0 && (criterion.Key.Length == 0 || state is not null || guests.Count > 0))
        {
            return null;
        }

        if (criterion.Key.Length > 0 && (selected.Count == 0 || selected.Count == guests.Count))
        {
            return new() { [criterion.Key] = criterion.Value };
        }

        // A name that several guests share is ambiguous, so those guests are listed by ID.
        var duplicateNames = guests
            .GroupBy(g => g.Name, StringComparer.Ordinal)
            .Where(g => g.Skip(1).Any())
            .Select(g => g.Key)
            .ToHashSet(StringComparer.Ordinal);
        return new()
        {
            ["names"] = new JsonArray([
                .. selected.Select(g => duplicateNames.Contains(g.Name) ? (JsonNode)g.Vmid : g.Name),
            ]),
        };
    }

    private GuestType? ParseGuestType()
    {
        if (input.HasAny("vms", "vm") && !input.HasAny("containers"))
        {
            return GuestType.Vm;
        }

        return input.HasAny("containers", "container", "lxcs") && !input.HasAny("vms") ? GuestType.Container : null;
    }

    private (string Key, string Value, Func<GuestView, bool> Matches)? ParseGroup()
    {
        if (
            mentions.FirstOrDefault(m => m.Tag is not null && m.Guest is null && m.Node is null) is { Tag: { } tag }
            && !input.HasAny("pool")
        )
        {
            return ("tag", tag, g => g.Tags.Contains(tag, StringComparer.Ordinal));
        }

        if (mentions.FirstOrDefault(m => m.Pool is not null && m.Guest is null && m.Node is null) is { Pool: { } pool })
        {
            return ("pool", pool, g => g.Pool == pool);
        }

        if (
            mentions is [{ Node: { } node, Guest: null }]
            && input.HasAny("everything", "all", "every", "guests", "vms", "containers", "machines")
            && input.HasAny("on", "of", "from", "in")
        )
        {
            return ("node", node.Name, g => g.Node == node.Name);
        }

        if (
            mentions.Count == 0
            && clusters.Count == 1
            && input.HasAny("all", "every", "everything")
            && (ParseStatus() is not null || input.HasAny("vms", "containers", "lxcs"))
        )
        {
            return ("", "", g => !g.Template);
        }

        return null;
    }

    // "Start all stopped containers", "shut down everything that is running".
    private GuestStatus? ParseStatus()
    {
        if (input.HasAny("running"))
        {
            return GuestStatus.Running;
        }

        if (
            input.HasAny("stopped")
            || input.HasPhrase("is off", "are off", "is down", "are down", "is offline", "are offline")
        )
        {
            return GuestStatus.Stopped;
        }

        return null;
    }

    private static Intent.ToolCalls BuildSingleCall(
        string tool,
        JsonObject arguments,
        Mention subject,
        ActionKind actionKind,
        bool isExact
    ) =>
        new([new(tool, arguments)], Topic.Action, isExact && subject.Exact)
        {
            Target = subject,
            Action = actionKind,
            Preamble = DescribeGuess([subject]),
        };

    private JsonObject ArgumentsForGuest(
        Mention mention,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    ) => CreateGuestArguments(mention, clusters, extraArguments);

    private JsonObject ArgumentsForNode(
        Mention mention,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    ) => AddArguments([], mention, _hasMultipleClusters, extraArguments);

    /// <summary>Identifies a guest by name, or by ID if the name is not unique.</summary>
    internal static JsonObject CreateGuestArguments(
        Mention mention,
        IReadOnlyList<ClusterView> clusters,
        params ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    )
    {
        var guest = mention.Guest!;
        var hasUniqueName =
            clusters.First(c => c.Key == mention.Cluster).Guests.Count(g => !g.Missing && g.Name == guest.Name) == 1
            && !guest.Name.All(char.IsAsciiDigit);
        return AddArguments(
            new() { ["guest"] = hasUniqueName ? guest.Name : guest.Vmid },
            mention,
            clusters.Count > 1,
            extraArguments
        );
    }

    private static JsonObject AddArguments(
        JsonObject arguments,
        Mention mention,
        bool hasMultipleClusters,
        ReadOnlySpan<(string Name, JsonNode? Value)> extraArguments
    )
    {
        foreach (var (name, value) in extraArguments)
        {
            arguments[name] = value;
        }

        if (hasMultipleClusters)
        {
            arguments["cluster"] = mention.Cluster;
        }

        return arguments;
    }

    // A destination is a node or storage that follows "to", "onto" or "on" in a message that also names a guest.
    private bool IsDestination(Mention mention) =>
        input.Words.Take(mention.At).LastOrDefault(w => w is not ("the" or "storage" or "node"))
            is "to"
                or "onto"
                or "on"
        && (mention.Node is not null || mention.Storage is not null)
        && mentions.Any(m => m != mention && m.Guest is not null);

    private bool IsOrigin(Mention mention) => mention.At > 0 && input.Words[mention.At - 1] is "from";

    private bool IsForced() =>
        input.HasAny("force", "forcefully", "forcibly", "hard") || input.HasPhrase("pull the plug");

    private string? FindWordAfter(params ReadOnlySpan<string> words)
    {
        foreach (var word in words)
        {
            var index = input.Words.ToList().LastIndexOf(word);
            if (index >= 0 && index + 1 < input.Words.Count && mentions.All(m => m.At != index + 1))
            {
                return input.Words[index + 1];
            }
        }

        return null;
    }

    private string? FindWordBefore(params ReadOnlySpan<string> words)
    {
        foreach (var word in words)
        {
            var index = input.Words.ToList().IndexOf(word);
            if (index > 0 && mentions.All(m => m.At != index - 1))
            {
                return input.Words[index - 1];
            }
        }

        return null;
    }

    private long? ParseMebibytes() => ParseBytes() is { } size ? (long)(size / (1L << 20)) : null;

    private int? ParseGibibytes() => ParseBytes() is { } size ? (int)Math.Ceiling(size / (1L << 30)) : null;

    private double? ParseBytes() =>
        QuantityParser
            .ParseSize([.. input.Words.Select((w, i) => mentions.Any(m => i >= m.At && i < m.At + m.Length) ? "" : w)])
            ?.Bytes;

    // "before I upgrade it" → before-upgrade
    private string? ParseSnapshotPurpose()
    {
        var index = input.Words.ToList().IndexOf("before");
        if (index < 0)
        {
            return null;
        }

        var rest = input
            .Words.Skip(index + 1)
            .Where(w => !Vocabulary.IsStopWord(w) && w is not ("start" or "begin" or "going" or "my"))
            .Take(3)
            .ToList();
        return rest.Count == 0 ? null : $"before-{string.Join('-', rest.Select(Stem))}";
    }

    private static string Stem(string word)
    {
        if (word is "upgrading" or "upgraded")
        {
            return "upgrade";
        }

        return word is "updating" ? "update" : word;
    }

    /// <summary>
    /// Returns a name that Proxmox accepts: a letter, then letters, digits, dashes or underscores, up to 40 characters.
    /// </summary>
    private static string? SanitizeSnapshotName(string text)
    {
        var name = string.Concat(text.Select(c => char.IsAsciiLetterOrDigit(c) || c is '_' or '-' ? c : '-')).Trim('-');
        if (name.Length > 0 && !char.IsAsciiLetter(name[0]))
        {
            name = "s" + name;
        }

        if (name.Length < 2)
        {
            return null;
        }

        return name.Length > 40 ? name[..40].TrimEnd('-') : name;
    }

    internal static string? DescribeGuess(IReadOnlyList<Mention> mentions) =>
        mentions.FirstOrDefault(m => !m.Exact) is { } guessed
            ? $"I assume you mean {guessed.Guest?.Name ?? guessed.Node?.Name ?? guessed.Storage?.Name}."
            : null;

    private static string AskForTarget(ActionKind actionKind) =>
        actionKind switch
        {
            ActionKind.Snapshot => "Which guest should I snapshot?",
            ActionKind.Backup => "Which guest should I back up?",
            ActionKind.Evacuate => "Which node should I drain?",
            ActionKind.Rollback => "Which guest should I roll back, and to which snapshot?",
            ActionKind.DeleteSnapshot => "Which snapshot of which guest should I delete?",
            _ => $"Which guest should I {FormatVerb(actionKind)}? Give its name or ID.",
        };

    internal static string FormatVerb(ActionKind actionKind) =>
        actionKind is ActionKind.Shutdown ? "shut down" : actionKind.ToString().ToLowerInvariant();

    [GeneratedRegex(@"\A(?:scsi|virtio|sata|ide|mp)\d{1,2}\z|\Arootfs\z")]
    private static partial Regex DiskName();
}
