namespace Jarvis.Monitoring.Problems;

/// <summary>What names a problem: its leading alert, or an incident that outlasts its alerts.</summary>
internal interface IProblemSubject
{
    string Kind { get; }
    string Cluster { get; }
    string Target { get; }
    string? Node { get; }
    string Name { get; }
    string Summary { get; }
    bool IsOpen { get; }

    /// <summary>Whether the record has ended, and another guest has its VMID now.</summary>
    bool IsOfEarlierGuest { get; }
}
