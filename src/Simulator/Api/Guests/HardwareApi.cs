using System.Text.Json;

namespace Jarvis.Simulator.Api;

/// <summary>Lists the CPU types that a VM can use.</summary>
internal static class HardwareApi
{
    private static readonly (string Name, string Vendor, int Since)[] Models =
    [
        ("kvm64", "default", 7),
        ("qemu64", "default", 7),
        ("host", "default", 7),
        ("max", "default", 7),
        ("x86-64-v2", "default", 8),
        ("x86-64-v2-AES", "default", 8),
        ("x86-64-v3", "default", 8),
        ("x86-64-v4", "default", 8),
        ("Haswell", "GenuineIntel", 7),
        ("Skylake-Server", "GenuineIntel", 7),
        ("EPYC-Rome", "AuthenticAMD", 7),
    ];

    public static void CpuModels(ApiCall call, Utf8JsonWriter json) =>
        json.WriteObjectArray(Models.Where(model => model.Since <= call.MajorVersion), model =>
        {
            json.WriteString("name"u8, model.Name);
            json.WriteString("vendor"u8, model.Vendor);
            json.WriteFlag("custom"u8, false);
        });
}
