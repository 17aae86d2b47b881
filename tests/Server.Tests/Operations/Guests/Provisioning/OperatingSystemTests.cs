using System.Text.Json;
using Jarvis.Operations.Guests;

namespace Jarvis.Server.Tests.Operations.Guests;

public sealed class OperatingSystemTests(SharedServers shared) : IClassFixture<SharedServers>
{
    private const string Windows = "nas:iso/Win11_25H2_English_x64.iso";
    private const string Debian = "local:iso/debian-13.2.0-amd64-netinst.iso";

    [Theory]
    [InlineData("Win11_24H2_English_x64.iso", "win11")]
    [InlineData("en-us_windows_11_business_editions_version_23h2_x64_dvd_a9092734.iso", "win11")]
    [InlineData("en-us_windows_server_2022_updated_july_2023_x64_dvd_541692c3.iso", "win11")]
    [InlineData("SERVER_EVAL_x64FRE_en-us.iso", "win11")]
    [InlineData("26100.1742.240906-0331.ge_release_svc_refresh_SERVER_EVAL_x64FRE_en-us.iso", "win11")]
    [InlineData("SW_DVD9_Win_Server_STD_CORE_2025_24H2_64Bit_English_DC_STD_MLF_X23-81891.ISO", "win11")]
    [InlineData("SW_DVD9_Win_Pro_11_23H2_64BIT_English.ISO", "win11")]
    [InlineData("tiny11_23H2_x64.iso", "win11")]
    [InlineData("Win10_22H2_English_x64v1.iso", "win10")]
    [InlineData("17763.3650.221105-1748.rs5_release_svc_refresh_SERVER_EVAL_x64FRE_en-us.iso", "win10")]
    [InlineData(
        "19045.2006.220908-0225.22h2_release_svc_refresh_CLIENTENTERPRISEEVAL_OEMRET_x64FRE_en-us.iso",
        "win10"
    )]
    [InlineData("Windows_Server_2016_Datacenter_EVAL_en-us_14393_refresh.ISO", "win10")]
    [InlineData("en-us_windows_10_iot_enterprise_ltsc_2021_x64_dvd_257ad90f.iso", "win10")]
    [InlineData("Win8.1_English_x64.iso", "win8")]
    [InlineData("en_windows_server_2012_r2_x64_dvd_2707946.iso", "win8")]
    [InlineData("en_windows_7_ultimate_with_sp1_x64_dvd_u_677332.iso", "win7")]
    [InlineData("en_windows_server_2008_r2_with_sp1_x64_dvd_617601.iso", "win7")]
    [InlineData("en_windows_xp_professional_with_service_pack_3_x86_cd.iso", "wxp")]
    [InlineData("debian-13.2.0-amd64-netinst.iso", "l26")]
    [InlineData("ubuntu-24.04.3-live-server-amd64.iso", "l26")]
    [InlineData("Fedora-Server-dvd-x86_64-41-1.4.iso", "l26")]
    [InlineData("AlmaLinux-9.5-x86_64-dvd.iso", "l26")]
    [InlineData("linuxmint-22-cinnamon-64bit.iso", "l26")]
    [InlineData("TrueNAS-SCALE-24.10.2.iso", "l26")]
    [InlineData("proxmox-backup-server_3.3-1.iso", "l26")]
    [InlineData("OPNsense-25.1-dvd-amd64.iso", "other")]
    [InlineData("pfSense-CE-2.7.2-RELEASE-amd64.iso", "other")]
    [InlineData("FreeBSD-14.2-RELEASE-amd64-disc1.iso", "other")]
    [InlineData("TrueNAS-13.0-U6.7.iso", "other")]
    [InlineData("install76.iso", "other")]
    [InlineData("omnios-r151052.iso", "solaris")]
    [InlineData("virtio-win-0.1.285.iso", null)]
    [InlineData("darwin-11.iso", null)]
    [InlineData("installer.iso", null)]
    [InlineData("debian:iso/custom.iso", null)]
    public void The_name_of_an_ISO_suggests_its_operating_system(string name, string? type) =>
        Assert.Equal(type, OperatingSystemCatalog.Suggest(name)?.Type);

    [Fact]
    public void Every_OS_type_has_one_profile() =>
        Assert.Equal(
            OperatingSystemCatalog.All,
            Enum.GetValues<OsType>().Except([OsType.Auto]).Select(type => OperatingSystemCatalog.Select(type, ""))
        );

    [Fact]
    public void The_newest_driver_CD_comes_first() =>
        Assert.Equal(
            ["b:iso/virtio-win-0.1.285.iso", "a:iso/virtio-win-0.1.96.iso", "a:iso/virtio-win.iso"],
            DriverCdFinder.Sort([
                "a:iso/virtio-win.iso",
                "a:iso/virtio-win-0.1.96.iso",
                Debian,
                "b:iso/virtio-win-0.1.285.iso",
            ])
        );

    [Fact]
    public async Task Windows_11_gets_UEFI_a_TPM_and_the_driver_CD()
    {
        var config = await CreateAsync(250, $$""" "iso":"{{Windows}}","os_type":"auto" """);

        Assert.Equal(
            ["win11", "q35", "ovmf", "4096"],
            [config["ostype"], config["machine"], config["bios"], config["memory"]]
        );
        Assert.Contains("efitype=4m,pre-enrolled-keys=1", config["efidisk0"], StringComparison.Ordinal);
        Assert.Contains("version=v2.0", config["tpmstate0"], StringComparison.Ordinal);
        Assert.Contains("size=64G", config["scsi0"], StringComparison.Ordinal);
        Assert.StartsWith("local:iso/virtio-win-0.1.285.iso,media=cdrom", config["ide0"], StringComparison.Ordinal);
        Assert.StartsWith("virtio=", config["net0"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Windows_without_drivers_gets_devices_that_its_installer_supports()
    {
        var args = $$""" "iso":"{{Windows}}","os_type":"win11","virtio_drivers":false """;
        Assert.Contains("To use VirtIO, first download https://", await PlanAsync(args), StringComparison.Ordinal);

        var config = await CreateAsync(251, args);

        Assert.Contains("size=64G", config["ide0"], StringComparison.Ordinal);
        Assert.Equal("order=ide0;ide2", config["boot"]);
        Assert.StartsWith("e1000=", config["net0"], StringComparison.Ordinal);
        Assert.DoesNotContain("agent", config.Keys);
    }

    [Fact]
    public async Task A_call_without_an_OS_type_creates_a_Linux_VM_and_warns_of_a_Windows_ISO()
    {
        var args = $$""" "iso":"{{Windows}}" """;
        Assert.Contains("cannot be installed without UEFI and a TPM", await PlanAsync(args), StringComparison.Ordinal);
        Assert.DoesNotContain("looks like", await PlanAsync($$""" "iso":"{{Debian}}" """), StringComparison.Ordinal);

        var config = await CreateAsync(252, args);

        Assert.Equal(["l26", "2048", "1"], [config["ostype"], config["memory"], config["agent"]]);
        Assert.Contains("size=32G", config["scsi0"], StringComparison.Ordinal);
        Assert.Empty(config.Keys.Intersect(["bios", "machine", "efidisk0", "tpmstate0", "ide0"]));
    }

    [Fact]
    public async Task The_plan_checks_the_size_and_the_driver_CD()
    {
        var rig = await shared.GetAsync(StartAsync);
        var windows = $$""" "iso":"{{Windows}}","os_type":"win11" """;

        Assert.Contains(
            "Windows 11 needs at least",
            await PlanAsync(windows + ""","disk_gib":32"""),
            StringComparison.Ordinal
        );
        await rig.AssertRefusedAsync(
            "create_vm",
            ToArgs(windows + ""","driver_iso":"local:iso/none.iso" """),
            "has no local:iso/none.iso"
        );
        await rig.AssertRefusedAsync(
            "create_vm",
            ToArgs($$""" "iso":"{{Debian}}","driver_iso":"{{Debian}}" """),
            "only for installing Windows"
        );
    }

    private static Task<ToolRig> StartAsync() => ActionTestSupport.StartAsync(new() { Scenario = "homelab" });

    private static JsonElement ToArgs(string args) =>
        JsonElement.Parse($$"""{"node":"atlas","name":"desk",{{args}}}""");

    private async Task<string> PlanAsync(string args) =>
        await (await shared.GetAsync(StartAsync)).PlanTextAsync("create_vm", ToArgs(args));

    private async Task<Dictionary<string, string>> CreateAsync(int vmid, string args)
    {
        var rig = await shared.GetAsync(StartAsync);
        await rig.RunAsync("create_vm", ToArgs($"{args},\"new_vmid\":{vmid}"), confirmed: true);
        var config = await rig.GetFromProxmoxAsync($"/nodes/atlas/qemu/{vmid}/config");
        return config.EnumerateObject().ToDictionary(setting => setting.Name, setting => setting.Value.ToString());
    }
}
