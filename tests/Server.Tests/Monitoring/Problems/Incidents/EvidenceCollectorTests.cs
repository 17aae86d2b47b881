using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Monitoring.Problems;

public sealed class EvidenceCollectorTests
{
    [Theory]
    [InlineData(0.97, "97%")]
    [InlineData(1.03, "unknown (Proxmox reported the host's figure)")]
    public void Memory_above_the_size_of_a_VM_is_not_evidence(double share, string expected) =>
        Assert.Equal(expected, EvidenceCollector.DescribeMemory(share));
}
