using System.Collections.Concurrent;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>Test tools that cover kinds the product lacks, or that fail on demand. They record their effects.</summary>
internal sealed class CaseTools
{
    public const string Secret = "hunter2-and-more";
    private readonly ConcurrentQueue<string> _effects = new();

    public IReadOnlyList<string> Effects => [.. _effects];

    /// <summary>The text that <see cref="CaseRead"/> returns.</summary>
    public string Text { get; set; } = "";

    /// <summary>Blocks <see cref="CaseHoldAsync"/> until it is completed.</summary>
    public TaskCompletionSource Release { get; set; } = new();

    public TaskCompletionSource Entered { get; set; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly string _longText = string.Concat(Enumerable.Range(0, 20_000).Select(i => $"{i:00000} "));

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Makes a non-destructive change.")]
    public string CaseNote([MaxLength(2000)] string text = "nothing said") => RecordEffect($"note {text}");

    [Tool(Tier.Red, Outside = false), Description("Changes a guest.")]
    public string CaseRed(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [MaxLength(2000)] string? note = null
    ) => RecordEffect($"red {guest} {note}");

    [Tool(Tier.Orange, Outside = false), Description("Gives control over a host.")]
    public string CaseOrange([Target(Kind.Node)] NodeName node, [MaxLength(2000)] string words) =>
        RecordEffect($"orange {node} {words}");

    [Tool(Tier.Black, Outside = false), Description("Destroys.")]
    public string CaseBlack([Target(Kind.Guest)] GuestRef guest) => RecordEffect($"black {guest}");

    [Tool(Tier.Red, Outside = false), Description("Interrupts a node.")]
    public string CaseNode([Target(Kind.Node, Effect = Effect.Interrupts)] NodeName node) =>
        RecordEffect($"node {node}");

    [Tool(Tier.Red, Outside = false), Description("Removes a storage.")]
    public string CaseStorage([Target(Kind.Storage)] StorageId storage) => RecordEffect($"storage {storage}");

    [Tool(Tier.Yellow, Outside = false), Description("Restarts a service.")]
    public string CaseService([Target(Kind.Service, Effect = Effect.Interrupts)] ServiceUnit service) =>
        RecordEffect($"service {service}");

    [Tool(Tier.Yellow, Outside = false, Sends = true), ClusterWide, Description("Sends text out.")]
    public string CaseSend([MaxLength(2000)] string text) => RecordEffect($"send {text}");

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Has an unknown outcome.")]
    public string CaseLost() =>
        throw new OutcomeUnknownException($"{RecordEffect("lost")}, and the answer was: 500, token={Secret}");

    [Tool(Tier.Green), Description("Reads untrusted text.")]
    public string CaseRead() => Text;

    [Tool(Tier.Green, Outside = false), Description("Returns a long text.")]
    public string CaseLong() => _longText;

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Runs until it is released.")]
    public async Task<string> CaseHoldAsync(CancellationToken cancellationToken)
    {
        Entered.TrySetResult();
        await Release.Task.WaitAsync(cancellationToken);
        return RecordEffect("held");
    }

    [Tool(Tier.Red, Outside = false), ClusterWide, Description("Needs approval and runs until it is released.")]
    public Task<string> CaseRedHoldAsync(CancellationToken cancellationToken) => CaseHoldAsync(cancellationToken);

    [Tool(Tier.Yellow, Outside = false), ClusterWide, Description("Cannot be planned.")]
    public Planned<string> CaseTrouble() => new(ThrowingPlan(), (_, _) => Task.FromResult(RecordEffect("trouble")));

    private static Plan ThrowingPlan() => throw new InvalidOperationException($"a bug, token={Secret}");

    private string RecordEffect(string effect)
    {
        _effects.Enqueue(effect);
        return effect;
    }
}
