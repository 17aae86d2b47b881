namespace Jarvis.Simulator.Engine;

internal sealed record VirtualJournalLine(DateTimeOffset At, string Unit, int Pid, int Priority, string Text);

/// <summary>The newest lines of a node's journal, oldest first.</summary>
internal sealed class NodeJournal
{
    private const int MaxLines = 4000;
    private readonly List<VirtualJournalLine> lines = [];

    public IReadOnlyList<VirtualJournalLine> Lines => lines;

    public void Add(DateTimeOffset at, string unit, int pid, string text, int priority = 6)
    {
        lines.Add(new VirtualJournalLine(at, unit, pid, priority, text));
        if (lines.Count > MaxLines)
        {
            lines.RemoveRange(0, MaxLines / 8);
        }
    }

    /// <summary>Formats a line as syslog prints it, in the node's time zone.</summary>
    public static string Format(VirtualJournalLine line, VirtualNode node)
    {
        var localTime = line.At.ToOffset(node.GetUtcOffset(line.At));
        return string.Create(null, $"{localTime:MMM dd HH:mm:ss} {node.Name} {line.Unit}[{line.Pid}]: {line.Text}");
    }
}
