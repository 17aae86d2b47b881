namespace Jarvis.Maintenance.Power;

/// <summary>The words of NUT's <c>ups.status</c> that Jarvis reads.</summary>
internal static class UpsFlags
{
    public const string Online = "OL";
    public const string OnBattery = "OB";
    public const string LowBattery = "LB";
    public const string ReplaceBattery = "RB";
    public const string Charging = "CHRG";
    public const string Discharging = "DISCHRG";
    public const string Calibrating = "CAL";

    /// <summary>Jarvis also sets it while <c>ups.test.result</c> says that a test is in progress.</summary>
    public const string Testing = "TEST";
    public const string Off = "OFF";
    public const string Overloaded = "OVER";
    public const string Bypass = "BYPASS";
    public const string EcoMode = "ECO";
    public const string Alarm = "ALARM";
    public const string ForcedShutdown = "FSD";
}
