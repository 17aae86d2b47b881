using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The parts of a message such as "Cannot migrate web (100) to pve2: scsi1 needs storage tank."</summary>
/// <param name="Guest">The guest's display name.</param>
/// <param name="Condition">The words after the name, such as "to pve2". Null if the reason always applies.</param>
/// <param name="Reason">The text after the colon.</param>
internal sealed record MigrationRefusal(string Guest, string? Condition, string Reason)
{
    public MigrationRefusal(string guest, string reason)
        : this(guest, null, reason) { }

    /// <inheritdoc cref="WrongStateException.Argument"/>
    public string? Argument { get; init; }

    /// <inheritdoc cref="WrongStateException.Cause"/>
    public CauseCode? Cause { get; init; }

    public WrongStateException ToException() =>
        new(Describe(Guest), Argument) { Cause = Cause, Plural = Describe("them") };

    private string Describe(string subject) =>
        Condition is null ? $"Cannot migrate {subject}: {Reason}" : $"Cannot migrate {subject} {Condition}: {Reason}";
}
