using Jarvis.Operations.Guests;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class SettingConflictsTests
{
    private const string CloudInit = "ide2: local:vm-100-cloudinit,media=cdrom\n";
    private const string Windows = CloudInit + "ostype: win11\ncicustom: user=local:snippets/a.yaml";

    [Theory]
    [InlineData(CloudInit + "cicustom: user=local:snippets/a.yaml", "ciuser", "anna", "user")]
    [InlineData(CloudInit + "cicustom: user=local:snippets/a.yaml", "sshkeys", "key", "ssh_public_keys")]
    [InlineData(Windows, "ciuser", "anna", "user")]
    [InlineData(Windows + "\ncitype: nocloud", "cipassword", "secret", "password")]
    [InlineData(Windows + ",meta=local:snippets/b.yaml", "sshkeys", "key", "ssh_public_keys")]
    [InlineData("balloon: 2048", "memory", "1024", "memory_mib")]
    [InlineData("memory: current=1024", "balloon", "2048", "balloon_mib")]
    [InlineData("hugepages: 1024", "memory", "1536", "memory_mib")]
    [InlineData("hotplug: disk,memory", "memory", "1100", "memory_mib")]
    [InlineData("numa: 1\nnuma0: cpus=0-1,memory=2048", "memory", "4096", "memory_mib")]
    [InlineData("cores: 4\nvcpus: 4", "cores", "2", "cores")]
    [InlineData("cores: 4\nvcpus: 4", "cores", null, "cores")]
    [InlineData("cpu: kvm32", "bios", "ovmf", "firmware")]
    [InlineData("amd-sev: std\nbios: ovmf", "bios", "seabios", "firmware")]
    [InlineData("usb5: spice\nostype: l26", "ostype", "win7", "os_type")]
    public void A_contradiction_is_refused(string config, string key, string? value, string argument) =>
        Assert.Equal(argument, Assert.Throws<WrongStateException>(() => Check(config, key, value)).Argument);

    [Theory]
    [InlineData(CloudInit + "cicustom: network=local:snippets/a.yaml", "ipconfig0", "ip=dhcp", "no effect")]
    [InlineData(CloudInit + "cicustom: user=local:snippets/a.yaml", "name", "web", "host name")]
    [InlineData("cores: 4\nvcpus: 4", "cores", "8", "4 of its 8 CPUs")]
    [InlineData("cpulimit: 1.5", "cores", "4", "CPU limit of 1.5")]
    [InlineData("memory: 4096\nhostpci0: mapping=gpu", "balloon", "1024", "no effect")]
    [InlineData("kvm: 0", "cpu", "host", "KVM is off")]
    [InlineData("scsi0: a:b,iothread=1", "scsihw", "virtio-scsi-pci", "IO thread")]
    [InlineData("args: -cpu host,+vmx", "cpu", "kvm64", "overrides")]
    [InlineData("""lxc: [["lxc.cgroup2.cpuset.cpus","0-1"]]""", "cores", "4", "overrides")]
    public void An_overridden_setting_gets_a_warning(string config, string key, string value, string text) =>
        Assert.Contains(text, Assert.Single(Check(config, key, value)).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData(CloudInit + "cicustom: vendor=local:snippets/a.yaml", "ciuser", "anna")]
    [InlineData(CloudInit + "cicustom: network=local:snippets/a.yaml\nipconfig0: ip=dhcp", "ipconfig0", null)]
    [InlineData("hugepages: 1024\nhotplug: memory\nballoon: 0", "memory", "4096")]
    [InlineData("hugepages: 1024\nmemory: 1536", "cores", "2")]
    [InlineData(Windows, "cipassword", "secret")]
    [InlineData(Windows + "\ncitype: configdrive2", "sshkeys", "key")]
    [InlineData("ostype: l26", "usb5", "mapping=dongle")]
    public void Other_edits_pass(string config, string key, string? value) => Assert.Empty(Check(config, key, value));

    private static IReadOnlyList<PlanWarning> Check(string config, string key, string? value) =>
        SettingConflicts.Check(GuestRequirementsTests.Parse(config), new Dictionary<string, string?> { [key] = value });
}
