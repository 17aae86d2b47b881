namespace Jarvis.Automation.Jobs;

/// <summary>Classifies the tools and bulk actions that turn guests on or off.</summary>
internal static class PowerChanges
{
    /// <summary>Returns 1 for a start, -1 for a shutdown or stop, and 0 for anything else.</summary>
    public static int Get(string? action) =>
        action switch
        {
            "start" or "start_vm" or "start_container" => 1,
            "shutdown" or "shutdown_vm" or "shutdown_container" or "stop" or "stop_vm" or "stop_container" => -1,
            _ => 0,
        };
}
