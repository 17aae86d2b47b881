using Jarvis.Operations.Planning;
using static Jarvis.Operations.Guests.UnmetRequirement;

namespace Jarvis.Operations.Guests;

/// <summary>The rules of <see cref="GuestRequirements"/> for a VM's CPU. A container gets the CPUs that its node has.</summary>
internal static class CpuRequirements
{
    /// <summary>The types that every CPU with KVM can run.</summary>
    private static readonly string[] PortableTypes = ["host", "max", "kvm64", "kvm32", "qemu64", "qemu32"];

    /// <summary>Each level needs its own flags and those of the levels before it, as /proc/cpuinfo names them.</summary>
    private static readonly (string Type, string Flags)[] Levels =
    [
        ("x86-64-v2", "pni popcnt sse4_1 sse4_2 ssse3"),
        ("x86-64-v2-AES", "aes"),
        ("x86-64-v3", "abm avx avx2 bmi1 bmi2 f16c fma movbe xsave"),
        ("x86-64-v4", "avx512bw avx512cd avx512dq avx512f avx512vl"),
    ];

    public static IEnumerable<UnmetRequirement> CheckCount(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        if (guest.IsVm && guest.Vcpus > node.Cpus)
        {
            yield return Missing("cores", $"it has more vCPUs than the {node.Cpus} CPUs of {node.Name}");
        }

        var firstCpu = guest["affinity"]?.Split(',', '-').Min(GuestNeeds.ParseNumber);
        if (firstCpu >= node.Cpus)
        {
            yield return Missing("affinity", $"its CPU affinity names none of the {node.Cpus} CPUs of {node.Name}");
        }
    }

    public static IEnumerable<UnmetRequirement> CheckFeatures(
        GuestNeeds guest,
        NodeCapabilities node,
        NodeCapabilities? home
    )
    {
        if (!guest.UsesKvm)
        {
            yield break;
        }

        if (node.CpuFlags is not { } flags)
        {
            yield return Unknown("cpu", $"the CPU features of {node.Name} could not be read");
            yield break;
        }

        if (!flags.Contains("vmx") && !flags.Contains("svm"))
        {
            yield return Missing("kvm", $"{node.Name} has no hardware virtualization (KVM)");
        }

        if (guest.CpuType is not { } type || PortableTypes.Contains(type))
        {
            yield break;
        }

        var level = Array.FindIndex(Levels, candidate => candidate.Type == type);
        var missing = Levels.Take(level + 1).SelectMany(step => step.Flags.Split(' ')).Except(flags).ToList();
        if (missing.Count > 0)
        {
            yield return Missing(
                "cpu",
                $"the CPU of {node.Name} lacks features of the type {type} ({PlanText.FormatList(missing)})",
                "Choose another CPU type."
            );
        }

        // The features of a vendor's model or a custom one are unknown, but the guest's own node has them.
        var hasAllOfHome = home?.CpuFlags?.Except(flags).Any() is false;
        if (level < 0 && !hasAllOfHome)
        {
            yield return Unknown("cpu", $"the CPU of {node.Name} must have all features of the type {type}");
        }
    }
}
