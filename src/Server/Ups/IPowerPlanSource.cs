namespace Jarvis.Server.Ups;

/// <summary>Lets the advice about a power cut depend on the power plan.</summary>
internal interface IPowerPlanSource
{
    /// <summary>Whether an armed power plan acts on this UPS.</summary>
    bool IsArmedFor(UpsStatus ups);
}
