using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace Jarvis.Safety.Tests;

public enum BackupMode
{
    Snapshot,
    Suspend,
    Stop,
}

public sealed record Selector(
    NodeName? Node = null,
    [MaxLength(20)] string? Tag = null,
    [Target(Kind.Guest, Effect = Effect.Interrupts)] IReadOnlyList<GuestRef>? Names = null
);

/// <summary>Tools of every tier that act on <see cref="FakeCluster"/>.</summary>
internal sealed class RigTools(FakeCluster fakeCluster)
{
    [Tool(Tier.Green, Outside = false), Description("What runs.")]
    public string GetStatus() => fakeCluster.RecordRead("6 guests");

    [Tool(Tier.Green), Description("A guest's notes.")]
    public string GetNotes([Target(Kind.Guest, Effect = Effect.Removes)] GuestRef guest) =>
        fakeCluster.Notes(guest.Id.Value);

    [Tool(Tier.Green, Outside = false), Description("Long and colourful text.")]
    public string GetLog([Range(1, 5_000_000)] int length = 10) =>
        fakeCluster.RecordRead("\u001b[31mred\u001b[0m\u202e " + new string('x', length));

    [Tool(Tier.Green, Outside = false), Description("An object with a secret in it.")]
    public object GetConfig() =>
        new
        {
            Name = fakeCluster.RecordRead("web\u200b"),
            Cipassword = "hunter2hunter2",
            Note = "token=abcdef123456",
            Nested = new { ApiKey = "xyz-123-xyz" },
        };

    [Tool(Tier.Yellow, Outside = false, Unrecorded = true), Description("Starts a guest.")]
    public string StartVm([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest, ClusterKey? cluster = null) =>
        fakeCluster.RecordEffect($"start {guest.Id}", cluster);

    [Tool(Tier.Red, Outside = false, Unrecorded = true), Description("Stops a guest.")]
    public string StopVm([Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest, ClusterKey? cluster = null) =>
        fakeCluster.RecordEffect($"stop {guest.Id}", cluster);

    [Tool(Tier.Red, Outside = false, SnapshotFirst = true), Description("Changes a guest.")]
    public Planned<string> UpdateGuest(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Range(1, 512)] int cores = 1,
        [MaxLength(80)] string? description = null
    ) =>
        new(
            new()
            {
                Summary = $"Guest {guest} gets {cores} cores.",
                Changes = [new Change("cores", "1", $"{cores}")],
                Undo = "set the cores back",
            },
            (_, _) => Task.FromResult(fakeCluster.RecordEffect($"update {guest.Id} cores={cores} {description}"))
        );

    [Tool(Tier.Yellow, Outside = false, Raise = nameof(RaiseBackup)), Description("Backs a guest up.")]
    public string BackupGuest(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        BackupMode mode = BackupMode.Snapshot
    ) => fakeCluster.RecordEffect($"backup {guest.Id} {mode}");

    private static Raised? RaiseBackup(BackupMode mode) =>
        mode == BackupMode.Snapshot ? null : new Raised(Tier.Red, "the guest is interrupted");

    [Tool(Tier.Yellow, Outside = false, Raise = nameof(RaiseService)), Description("Restarts a service.")]
    public string RestartService(
        NodeName node,
        [Target(Kind.Service, Effect = Effect.Interrupts)] ServiceUnit service
    ) => fakeCluster.RecordEffect($"restart {service} on {node}");

    private static Raised? RaiseService(ServiceUnit service) =>
        service.Value switch
        {
            "corosync.service" => new Raised(Tier.Orange, "the cluster depends on it"),
            "chrony.service" => new Raised(Tier.Green, "it is harmless"),
            _ => null,
        };

    [Tool(Tier.Orange), Description("Runs a command.")]
    public Planned<string> ExecuteCommand(
        [Target(Kind.Node, Effect = Effect.Changes)] NodeName node,
        [MaxLength(10_000)] string command
    ) =>
        new(new() { Summary = $"Run on {node}: {command}" }, (_, _) =>
            Task.FromResult(fakeCluster.RecordEffect($"run {command} on {node}"))
        );

    [Tool(Tier.Orange, Outside = false), Description("Restarts a node.")]
    public string RebootNode([Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node) =>
        fakeCluster.RecordEffect($"reboot {node}");

    [Tool(Tier.Red, Outside = false), Description("Removes a storage.")]
    public string DetachStorage([Target(Kind.Storage)] StorageId storage) =>
        fakeCluster.RecordEffect($"detach {storage}");

    [Tool(Tier.Red, Outside = false), Description("Pauses guests.")]
    public string Pause([Target(Kind.Guest, Effect = Effect.Interrupts)] IReadOnlyList<GuestRef>? guests = null) =>
        fakeCluster.RecordEffect($"pause {guests?.Count}");

    [Tool(Tier.Red, Outside = false), Description("Deletes a backup.")]
    public string DeleteBackup([Target(Kind.Volume)] VolumeId volume) => fakeCluster.RecordEffect($"delete {volume}");

    [Tool(Tier.Black, Outside = false), Description("Destroys a guest.")]
    public string DestroyVm([Target(Kind.Guest)] GuestRef guest) => fakeCluster.RecordEffect($"destroy {guest.Id}");

    [Tool(Tier.Yellow, Outside = false, Sends = true), Description("Tells a channel."), ClusterWide]
    public string Notify([MaxLength(2000)] string text) => fakeCluster.RecordEffect($"notify {text}");

    [Tool(Tier.Yellow, Outside = false), Description("Refreshes everything."), ClusterWide]
    public string RefreshAll(bool deep = false) => fakeCluster.RecordEffect($"refresh {deep}");

    [Tool(Tier.Red, Outside = false), Description("Stops many guests."), ClusterWide]
    public ValueTask<Planned<string>> StopManyAsync(Selector selector, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var targets = fakeCluster
            .Guests.Values.Where(g => g.Tags.Contains(selector.Tag ?? ""))
            .Select(g => new PlannedTarget(new TargetQuery(Kind.Guest, g.Target.Id), Effect.Interrupts));
        var plan = new Plan { Summary = $"Stops every guest with the tag {selector.Tag}.", Touches = [.. targets] };
        return ValueTask.FromResult(
            new Planned<string>(plan, (_, _) => Task.FromResult(fakeCluster.RecordEffect($"stop many {selector.Tag}")))
        );
    }

    [Tool(Tier.Red, Outside = false, TimeoutSeconds = 120), Description("Moves a guest, slowly.")]
    public async Task<string> MigrateGuestAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        run.Started($"UPID:pve1:{guest.Id}");
        run.Progress("copying", 0.5);
        fakeCluster.Entered.TrySetResult();
        await fakeCluster.Release.Task.WaitAsync(cancellationToken);
        return fakeCluster.RecordEffect($"migrate {guest.Id}");
    }

    [Tool(Tier.Yellow, Outside = false), Description("Fails in the requested way.")]
    public string Break([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest, bool unsure = false) =>
        throw (
            unsure
                ? new OutcomeUnknownException("the answer was lost")
                : new InvalidOperationException(
                    fakeCluster.RecordRead($"500 no such disk on {guest.Id}, password=hunter2hunter2")
                )
        );

    [Tool(Tier.Yellow, Outside = false), Description("Opens a closed gate.")]
    public Planned<string> OpenGate([Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest)
    {
        if (fakeCluster.Opened)
        {
            throw new WrongStateException($"The gate of {guest.Id} is open.");
        }

        return new(new() { Summary = "It is opened." }, (_, _) =>
        {
            fakeCluster.Opened = true;
            return Task.FromResult(fakeCluster.RecordEffect($"open {guest.Id}"));
        });
    }

    [Tool(Tier.Green, Outside = false), Description("Takes one of everything.")]
    public string TakeAll(
        VmId vmid,
        [Range(1, 10)] int count,
        string text,
        BackupMode mode,
        double share,
        bool flag,
        StorageId storage,
        SnapshotName snapshot,
        PackageName[] packages,
        Selector selector,
        [Range(0, 5)] long? wide = null,
        VolumeId? volume = null
    ) =>
        fakeCluster.RecordRead(
            string.Create(
                System.Globalization.CultureInfo.InvariantCulture,
                $"{vmid} {count} {text} {mode} {share} {flag} {storage} {snapshot} {packages.Length} {selector.Tag} {wide} {volume}"
            )
        );
}
