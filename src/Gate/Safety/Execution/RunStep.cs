namespace Jarvis.Safety;

/// <summary>The two parts of a run's progress or error, for a display that already names the operation.</summary>
/// <param name="Operation">What the run is doing, such as "Starting web (100)".</param>
/// <param name="Detail">The progress or error of the operation. Null if there is nothing to add.</param>
public sealed record RunStep(string Operation, string? Detail = null)
{
    public override string ToString() => Detail is null ? Operation : $"{Operation}: {Detail}";

    /// <summary>Returns null if the text was redacted or shortened, so that the parts never reveal more than it.</summary>
    internal RunStep? IfEqualTo(string shownText) => ToString() == shownText ? this : null;
}

/// <summary>An error whose message can be the text of a <see cref="RunStep"/>.</summary>
public interface IHasStep
{
    RunStep? Step { get; }
}
