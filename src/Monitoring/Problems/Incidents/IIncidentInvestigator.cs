namespace Jarvis.Monitoring.Problems;

/// <summary>Looks for the cause of an incident in the background.</summary>
internal interface IIncidentInvestigator
{
    /// <summary>Returns immediately. Call it once the incident's evidence has been collected.</summary>
    void Enqueue(Incident incident);
}
