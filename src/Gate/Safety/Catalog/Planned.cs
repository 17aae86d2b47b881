namespace Jarvis.Safety;

/// <summary>Carries out a plan. Only the gate calls it, at most once, and directly after it has checked that plan.</summary>
/// <param name="run">The context of the run.</param>
/// <param name="cancellationToken">Ends the run. The token of the method that made the plan has expired by then.</param>
public delegate Task<TResult> ApplyPlan<TResult>(ToolRun run, CancellationToken cancellationToken);

/// <summary>An <see cref="ApplyPlan{TResult}"/> whose only result is what it records in its run.</summary>
public delegate Task ApplyPlan(ToolRun run, CancellationToken cancellationToken);

/// <summary>
/// What a tool that changes something returns: its plan, and the function that applies it. The tool's method only reads,
/// because the gate also calls it for previews and for calls that it then refuses.
/// </summary>
public class Planned
{
    private readonly ApplyPlan<object?> _apply;

    public Planned(Plan plan, ApplyPlan apply)
    {
        Plan = plan;
        _apply = async (run, cancellationToken) =>
        {
            await apply(run, cancellationToken);
            return null;
        };
    }

    private protected Planned(ApplyPlan<object?> apply, Plan plan)
    {
        Plan = plan;
        _apply = apply;
    }

    public Plan Plan { get; }

    internal Task<object?> ApplyAsync(ToolRun run, CancellationToken cancellationToken) =>
        _apply(run, cancellationToken);
}

/// <summary>A <see cref="Planned"/> whose function returns the tool's result.</summary>
public sealed class Planned<TResult>(Plan plan, ApplyPlan<TResult> apply)
    : Planned(async (run, cancellationToken) => await apply(run, cancellationToken), plan);
