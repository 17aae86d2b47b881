using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace Jarvis.Safety;

/// <summary>
/// One step of a job. A tool that takes a list of these runs a job: the gate evaluates the steps with its request, and
/// gives it <see cref="ToolRun.Job"/>.
/// </summary>
public sealed record JobStepCall([Length(1, 64)] string Tool, [Description("the tool's arguments")] ToolArguments Args);

/// <summary>What a read-only tool waits for. Such a read can be a step of a job.</summary>
public enum WaitKind
{
    None,

    /// <summary>Waits for a condition, and expects its targets to stay as they are.</summary>
    Check,

    /// <summary>Waits for work that changes its targets, so a job accepts their state afterwards.</summary>
    Task,
}

/// <summary>What a step of a job does according to its arguments alone. See <see cref="ToolAttribute.Outline"/>.</summary>
public sealed record StepOutline
{
    /// <summary>A warning about data loss must have the same text or key as in the tool's plan.</summary>
    public IReadOnlyList<PlanWarning> Warnings { get; init; } = [];

    /// <summary>The effect on the step's guests, if its parameters declare a milder one or none.</summary>
    public Effect? Effect { get; init; }

    /// <summary>Refuses the job instead, because the plan holds consent that an outline cannot give, such as a list of packages.</summary>
    public bool NeedsPlan { get; init; }

    /// <summary>
    /// Names what a step of a general tool changes, such as a list of rules. A later step with the same item is deferred.
    /// </summary>
    public string? Item { get; init; }

    /// <summary>
    /// The position that the step removes from the list in <see cref="Item"/>. That does not defer the removal of a lower
    /// position, whose plan must not bind the entries after it.
    /// </summary>
    public int? RemovesAt { get; init; }

    /// <summary>The targets in the arguments of a general tool, which has no parameters for them.</summary>
    public IReadOnlyList<PlannedTarget> Targets { get; init; } = [];

    /// <summary>Replaces the list of the step's arguments.</summary>
    public IReadOnlyList<Change>? Changes { get; init; }

    /// <summary>With blocks, the step is deferred whenever an earlier one changes its target, because a diff could be false by its turn.</summary>
    public IReadOnlyList<PlanBlock> Blocks { get; init; } = [];

    /// <inheritdoc cref="Plan.WithoutSnapshot"/>
    public bool WithoutSnapshot { get; init; }

    /// <inheritdoc cref="Plan.Undo"/>
    public string? Undo { get; init; }
}
