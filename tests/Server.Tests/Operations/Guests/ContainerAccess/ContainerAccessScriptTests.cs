using Jarvis.Integrations.Hosts;
using Jarvis.Operations.Guests;

namespace Jarvis.Server.Tests.Operations.Guests;

/// <summary>Runs the real root program. It must hold against an SSH account that sends any request.</summary>
public sealed class ContainerAccessScriptTests
{
    [Fact]
    public async Task Allowed_changes_reach_pct_as_single_arguments_with_the_digest()
    {
        using var node = await TemporaryNode.CreateAsync(
            """
            mkdir "/tank/media/Bob's \$(films)"
            mknod /dev/dri/renderD128 c 226 128
            printf 'dev3: /dev/net/tun\n\n[pve:pending]\ndev4: /dev/kfd\n' >> /etc/pve/lxc/100.conf
            """
        );

        await AssertCodesAsync(
            node,
            ("mp0", new HostResource("/tank/media/Bob's $(films)", "/media", true).Value, "ok"),
            ("dev0", Device("/dev/dri/renderD128"), "ok"),
            ("features", "nesting=1,keyctl=1", "ok"),
            ("dev3", null, "ok"),
            ("dev4", null, "ok")
        );

        var set = $"[set][100][--digest][{await node.GetDigestAsync()}]";
        Assert.Equal(
            $"{set}[--mp0][/tank/media/Bob's $(films),mp=/media,replicate=0,ro=1]"
                + $"{set}[--dev0][/dev/dri/renderD128,mode=0666]{set}[--features][nesting=1,keyctl=1]"
                + $"{set}[--delete][dev3]{set}[--revert][dev4]",
            node.PctCalls
        );

        await node.RunShellAsync("touch /pct.fails");
        var request = new ContainerAccessRequest(100, "dev3", null) { Digest = await node.GetDigestAsync() };
        Assert.Equal((1, "noise\n"), await node.RunAsync(TemporaryNode.Serialize(request), "/program"));
    }

    [Fact]
    public async Task Hostile_arguments_are_refused()
    {
        using var node = await TemporaryNode.CreateAsync(
            "printf 'mp1: local:100/vm-100-disk-1.raw,mp=/data\nunused0: local:100/vm-100-disk-2.raw\n' >> /etc/pve/lxc/100.conf"
        );
        string[] mounts =
        [
            "/tank/media,mp=/m,replicate=0,volume=/etc",
            "/tank/media,volume=/etc,mp=/m,replicate=0",
            "volume=/etc,mp=/m,replicate=0",
            "/tank/media,mp=/m,mountoptions=suid,replicate=0",
            "/tank/media,mp=/m,replicate=0\nlxc.apparmor.profile: unconfined",
            "/tank/media,mp=/m,replicate=0\n",
            "/tank/media\0,mp=/m,replicate=0",
            "--hookscript",
            "/tank/media,mp=/../m,replicate=0",
            "/tank/media,mp=/,replicate=0",
            Folder("local:100/vm-100-disk-0.raw"),
            Folder("tank/media"),
            Folder("/tank/media/.."),
            Folder("/tank/media/../../etc"),
            Folder("/tank//media"),
            Folder("/tank/media/films "),
            Folder("/tank/media/Música"),
            Folder("/"),
        ];
        await AssertCodesAsync(node, [.. mounts.Select(value => ("mp0", (string?)value, "invalid"))]);
        await AssertCodesAsync(
            node,
            ("hookscript", "local:snippets/a", "invalid"),
            ("rootfs", Folder("/tank/media"), "invalid"),
            ("-mp0", Folder("/tank/media"), "invalid"),
            ("mp1,unused0", null, "invalid"),
            ("unused0", null, "invalid"),
            ("mp1", null, "invalid"),
            ("mp1", Folder("/tank/media"), "changed"),
            ("dev0", "/dev/null,mode=0666,path=/dev/mem", "invalid"),
            ("dev0", Device("/dev/../tank/media"), "invalid"),
            ("features", "nesting=1,mount=nfs", "forbidden"),
            ("features", "keyctl=1,mknod=1", "forbidden"),
            ("features", "force_rw_sys=1", "forbidden"),
            ("features", "--hookscript", "forbidden")
        );
        (string Request, string Code)[] requests =
        [
            ("", "invalid"),
            ("[]", "invalid"),
            ("""{"key":"features","vmid":"../../100"}""", "invalid"),
            ("""{"key":"features","vmid":[100]}""", "invalid"),
            ("""{"key":"features","vmid":101}""", "invalid"),
            ("""{"key":"features","vmid":100,"force":1}""", "invalid"),
            ("""{"key":"features","vmid":100,"digest":"--skiplock"}""", "invalid"),
            ($$"""{"key":"features","digest":"{{await node.GetDigestAsync()}}"}""", "invalid"),
            ($$"""{"key":"features","value":"{{new string('a', 5000)}}"}""", "invalid"),
            ($$"""{"key":"features","vmid":100,"digest":"{{new string('a', 40)}}"}""", "changed"),
        ];
        foreach (var (request, code) in requests)
        {
            Assert.Equal((request, code), (request, TemporaryNode.GetCode(await node.SendAsync(request))));
        }

        Assert.Equal("", node.PctCalls);
    }

    [Fact]
    public async Task A_folder_must_be_below_a_listed_root_without_links()
    {
        using var node = await TemporaryNode.CreateAsync(
            """
            mkdir /tank/media2
            touch /tank/media/file
            ln -s /etc /tank/media/etc
            ln -s /srv /tank/media/srv
            ln -s /tank/media /srv/media
            ln -s /srv/other /tank/alias
            echo /tank/alias >> /etc/jarvis-container-access.conf
            """
        );

        await AssertFoldersAsync(
            node,
            ("/srv/other", "not-listed"),
            ("/tank", "not-listed"),
            ("/tank/media2", "not-listed"),
            ("/tank/media/etc", "link"),
            ("/tank/media/srv/other", "link"),
            ("/srv/media", "link"),
            ("/tank/alias", "link"),
            ("/tank/media/file", "missing"),
            ("/tank/media/none", "missing")
        );
        string[] unsafeLists =
        [
            $"chmod 664 {ContainerAccessProgram.AllowList}",
            $"chmod 644 {ContainerAccessProgram.AllowList}; chown 1000 {ContainerAccessProgram.AllowList}",
            $"echo /tank > /list; ln -sf /list {ContainerAccessProgram.AllowList}",
        ];
        foreach (var change in unsafeLists)
        {
            await node.RunShellAsync(change);
            await AssertFoldersAsync(node, ("/tank/media", "unsafe-list"));
        }

        await node.RunShellAsync($"rm {ContainerAccessProgram.AllowList}");
        await AssertFoldersAsync(node, ("/tank/media", "not-listed"));
        Assert.Equal("", node.PctCalls);
    }

    [Fact]
    public async Task System_folders_and_the_data_of_guests_are_refused_even_if_root_lists_everything()
    {
        using var node = await TemporaryNode.CreateAsync(
            """
            echo / > /etc/jarvis-container-access.conf
            mkdir -p /srv/data/images/101 /srv/data/media /srv/data/saved /srv/linked/backups /mnt/pve/nas/dump /mnt/pve/nas/films
            mkdir -p /tank/subvol-101-disk-0/etc /var/lib/vz/dump /var/lib/vz/media /var/log /root /pbs/store /old/dump /nightly
            ln -s /srv/linked/backups /srv/data/dump
            touch /old/dump/vzdump-qemu-101-2026_01_01-00_00_00.vma
            printf 'dir: data\n\tpath /srv/data\n\tcontent-dirs snippets=saved\n\nzfspool: tank\n\tpool tank\n\n' > /etc/pve/storage.cfg
            printf 'nfs: nas\n\texport /export\n\nlvmthin: thin\n\tvgname pve\n' >> /etc/pve/storage.cfg
            printf 'vzdump: nightly\n\tdumpdir /nightly\n' > /etc/pve/jobs.cfg
            mkdir /etc/proxmox-backup
            printf 'datastore: store\n\tpath /pbs/store\n' > /etc/proxmox-backup/datastore.cfg
            """
        );
        string[] forbidden =
        [
            "/etc",
            "/etc/pve",
            "/dev",
            "/proc/self/root",
            "/root",
            "/usr/bin",
            "/var/log",
            "/var/lib/vz",
            "/var/lib/vz/dump",
            "/srv",
            "/srv/data",
            "/srv/data/images/101",
            "/srv/data/saved",
            "/srv/linked",
            "/mnt",
            "/mnt/pve/nas",
            "/mnt/pve/nas/dump",
            "/tank",
            "/tank/subvol-101-disk-0/etc",
            "/pbs",
            "/nightly",
            "/old",
        ];
        string[] allowed = ["/tank/media", "/srv/data/media", "/mnt/pve/nas/films", "/var/lib/vz/media"];

        await AssertFoldersAsync(node, [.. forbidden.Select(path => (path, "forbidden"))]);
        Assert.Equal("", node.PctCalls);
        await AssertFoldersAsync(node, [.. allowed.Select(path => (path, "ok"))]);
    }

    [Fact]
    public async Task A_share_reserves_only_the_folders_of_its_content_and_a_refusal_says_what_works()
    {
        using var node = await TemporaryNode.CreateAsync(
            """
            printf '/mnt/pve\n/tank\n' > /etc/jarvis-container-access.conf
            mkdir -p /mnt/pve/media/template/iso /mnt/pve/media/images /mnt/pve/nas/dump/old /mnt/pve/nas/Films /mnt/pve/nas/images
            mkdir -p /mnt/pve/old/images/101 /tank/subvol-101-disk-0/etc /srv/data/dump /srv/data/unlisted
            touch /mnt/pve/old/images/101/vm-101-disk-0.raw
            printf 'nfs: media\n\tcontent iso\n\nnfs: nas\n\tcontent backup,iso\n\nnfs: old\n\tcontent iso\n\n' > /etc/pve/storage.cfg
            printf 'zfspool: tank\n\tpool tank\n\ndir: data\n\tpath /srv/data\n\tcontent backup\n' >> /etc/pve/storage.cfg
            """
        );
        (string Path, string Message)[] refusals =
        [
            (
                "/mnt/pve/nas",
                "/mnt/pve/nas contains /mnt/pve/nas/dump, which is reserved for the backups of the storage nas. "
                    + "Mount a folder inside /mnt/pve/nas instead, such as /mnt/pve/nas/Films, /mnt/pve/nas/images."
            ),
            (
                "/mnt/pve/nas/dump/old",
                "/mnt/pve/nas/dump is reserved for the backups of the storage nas. Choose a folder outside it."
            ),
            (
                "/mnt/pve/old",
                "/mnt/pve/old contains files of guests' disks or backups. "
                    + "Mount a folder inside /mnt/pve/old instead, one without guests' data."
            ),
            (
                "/tank",
                "/tank is reserved for the guests' disks of the storage tank. "
                    + "Mount a folder inside /tank instead, such as /tank/media."
            ),
            (
                "/tank/subvol-101-disk-0/etc",
                "/tank/subvol-101-disk-0/etc is part of a guest's disk, a backup or a snapshot. Choose a folder outside it."
            ),
            (
                "/srv/data",
                "/srv/data contains /srv/data/dump, which is reserved for the backups of the storage data. "
                    + "Mount a folder inside /srv/data instead, one without guests' data."
            ),
        ];

        foreach (var (path, message) in refusals)
        {
            var answer = await node.SendAsync(TemporaryNode.Serialize(new(100, "mp0", Folder(path))));
            Assert.Equal(message, answer.GetProperty("refusal").GetProperty("message").GetString());
        }

        await AssertFoldersAsync(
            node,
            ("/mnt/pve/old/images", "forbidden"),
            ("/mnt/pve/media", "ok"),
            ("/mnt/pve/media/images", "ok"),
            ("/mnt/pve/nas/Films", "ok")
        );
    }

    [Fact]
    public async Task Only_safe_or_listed_character_devices_are_accepted()
    {
        using var node = await TemporaryNode.CreateAsync(
            """
            cd /dev
            mknod mem c 1 1; mknod kvm c 10 232; mknod sda b 8 0; mknod sg0 c 21 0; mknod ttyUSB0 c 188 0; mknod hidraw0 c 243 0
            mknod dri/card0 b 8 0
            ln -s ../../ttyUSB0 serial/by-id/zigbee
            ln -s mem ttyUSB1
            chmod 1777 shm; ln -s ../ttyUSB0 shm/swappable; ln -s shm alias
            printf '/dev\n/dev/hidraw0\n/dev/mem\n/dev/sda\n/dev/sg0\n' >> /etc/jarvis-container-access.conf
            """
        );
        (string Path, string Code)[] devices =
        [
            ("/dev/mem", "forbidden"),
            ("/dev/ttyUSB1", "forbidden"),
            ("/dev/sda", "forbidden"),
            ("/dev/sg0", "forbidden"),
            ("/dev/dri/card0", "forbidden"),
            ("/dev/kvm", "not-listed"),
            ("/dev/shm/swappable", "link"),
            ("/dev/alias/swappable", "link"),
            ("/dev/dri", "missing"),
            ("/dev/ttyUSB9", "missing"),
            ("/dev/serial/by-id/zigbee", "ok"),
            ("/dev/hidraw0", "ok"),
        ];

        await AssertCodesAsync(node, [.. devices.Select(d => ("dev0", (string?)Device(d.Path), d.Code))]);
    }

    [Theory]
    [InlineData("arch: amd64\n")]
    [InlineData("#unprivileged: 1\narch: amd64\n\n[old]\nunprivileged: 1\n")]
    [InlineData("unprivileged: 1\nlxc.idmap: u 0 0 65536\n")]
    public async Task A_privileged_container_gets_nothing(string config)
    {
        using var node = await TemporaryNode.CreateAsync($"printf '{config}' > /etc/pve/lxc/100.conf");

        await AssertCodesAsync(
            node,
            ("mp0", Folder("/tank/media"), "privileged"),
            ("features", "keyctl=1", "privileged")
        );
    }

    [Theory]
    [InlineData("0:0", "755", "", "read read ")]
    [InlineData("0:0", "750", "", "none none ")]
    [InlineData("0:0", "777", "", "write write ")]
    [InlineData("101000:101000", "700", "", "write none 1000")]
    [InlineData(
        "1000:1000",
        "750",
        "lxc.idmap: u 0 200000 9\nlxc.idmap: u 9 1000 1\nlxc.idmap: g 0 1000 1\n",
        "write none 9"
    )]
    public async Task A_check_changes_nothing_and_reports_the_access_with_the_mapped_IDs(
        string owner,
        string mode,
        string idMap,
        string expected
    )
    {
        using var node = await TemporaryNode.CreateAsync(
            $"chown {owner} /tank/media; chmod {mode} /tank/media; chmod 700 /tank; printf '{idMap}' >> /etc/pve/lxc/100.conf"
        );

        var output = await node.SendAsync(TemporaryNode.Serialize(new(100, "mp0", Folder("/tank/media"))));

        var answer = RootProgramRunner.ParseAnswer<ContainerAccessAnswer>(
            ContainerAccessProgram.Program,
            "pve1",
            $"{output}"
        );
        var folder = answer.Value!.Folder!;
        Assert.Equal(
            (expected, owner, mode, ""),
            (
                $"{folder.RootAccess} {folder.OtherAccess} {folder.ContainerUid}",
                $"{folder.Uid}:{folder.Gid}",
                folder.Mode,
                node.PctCalls
            )
        );
    }

    private static string Folder(string path) => new HostResource(path, "/media", false).Value;

    private static string Device(string path) => new HostResource(path, null, false).Value;

    private static Task AssertFoldersAsync(TemporaryNode node, params (string Path, string Code)[] cases) =>
        AssertCodesAsync(node, [.. cases.Select(c => ("mp0", (string?)Folder(c.Path), c.Code))]);

    private static async Task AssertCodesAsync(
        TemporaryNode node,
        params (string Key, string? Value, string Code)[] cases
    )
    {
        foreach (var (key, value, code) in cases)
        {
            Assert.Equal($"{code} for {key} {value}", $"{await node.SetAsync(key, value)} for {key} {value}");
        }
    }
}
