namespace Jarvis.Maintenance.Power;

/// <summary>Lets the alerts of a power cut depend on the power plan.</summary>
internal interface IPowerPlanSource
{
    /// <summary>Whether an armed power plan acts on this UPS.</summary>
    bool IsArmedFor(UpsStatus ups);

    /// <summary>Whether the UPS's cluster is shutting down or just has, which may have stopped the NUT server.</summary>
    bool ExplainsSilence(UpsStatus ups);
}
