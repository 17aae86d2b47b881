using Jarvis.Safety;

namespace Jarvis.Gate.Hosting;

/// <summary>Answers the gate's questions about an undo, which need the tools of all features.</summary>
internal interface IUndoStateSource
{
    /// <inheritdoc cref="HostDelegates.ReadUndoFacts"/>
    Task<IReadOnlyList<IReadOnlyList<UndoFact>>> ReadFactsAsync(
        IReadOnlyList<ReverseCall> calls,
        CancellationToken cancellationToken
    );

    /// <inheritdoc cref="HostDelegates.FindReverse"/>
    ReverseCall? FindReverse(string tool, string arguments);
}
