using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>Guest power operations. Each returns the UPID of its task.</summary>
internal static class SimulatedPowerApi
{
    public static void Start(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.Power.Start(call.Guest, call.User, SkipLock(call)));

    public static void Stop(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Power.Stop(call.Guest, call.User, SkipLock(call), call.GetFlag("overrule-shutdown"))
        );

    public static void Shutdown(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(
            call.Cluster.Power.Shutdown(
                call.Guest,
                call.User,
                call.GetInt("timeout"),
                call.GetFlag("forceStop"),
                SkipLock(call)
            )
        );

    public static void Reboot(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.Power.Reboot(call.Guest, call.User, call.GetInt("timeout")));

    public static void Reset(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.Power.Reset(call.Guest, call.User, SkipLock(call)));

    public static void Suspend(ApiCall call, Utf8JsonWriter json)
    {
        var toDisk = call.GetFlag("todisk");
        if (toDisk)
        {
            call.Permissions.Require($"/vms/{call.Path["vmid"]}", "VM.Config.Disk");
        }

        json.WriteStringValue(call.Cluster.Power.Suspend(call.Guest, call.User, toDisk, SkipLock(call)));
    }

    public static void Resume(ApiCall call, Utf8JsonWriter json) =>
        json.WriteStringValue(call.Cluster.Power.Resume(call.Guest, call.User, SkipLock(call)));

    /// <summary>Only root itself may ignore a lock.</summary>
    public static bool SkipLock(ApiCall call) =>
        call.GetFlag("skiplock")
        && (
            call.Permissions.Principal.IsRoot
                ? true
                : throw PveException.InvalidParameter("skiplock", "Only root may use this option.")
        );
}
