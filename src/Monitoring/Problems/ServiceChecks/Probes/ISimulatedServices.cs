namespace Jarvis.Monitoring.Problems;

/// <summary>Answers the checks of the demo cluster, whose guests have no network.</summary>
internal interface ISimulatedServices
{
    /// <summary>Returns null if the cluster is not the demo.</summary>
    bool? AreUp(string cluster, int vmid);
}
