using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Server.Tests.Maintenance.Apps;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Integrations.Hosts;

/// <summary>The real scripts, over OpenSSH, in guests with Debian's programs and with BusyBox.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Apps | WorkerGroups.Hosts)]
public sealed class RealGuestReadTests
{
    public static TheoryData<string> Systems => ["debian", "busybox"];

    [Theory]
    [MemberData(nameof(Systems))]
    public async Task Files_are_listed_read_and_searched(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await guest.RunAsync(
            """
            mkdir -p /srv/app/conf.d /srv/app/.ssh
            cd /srv/app
            printf 'port = 80\r\nBüro = Upload\r\n' >"conf.d/it's \$(a) ü.conf"
            chown 33:33 conf.d/it* && chmod 640 conf.d/it*
            ln -s conf.d/it* current
            echo upload | tee .ssh/config >.site.key
            printf 'upload\0' >binary
            seq 1 100000 >large && echo upload >>large
            : >"$(printf 'a\n-rw-r--r--')"
            """
        );
        await using var rig = await StartAsync(guest);
        const string Config = "conf.d/it's $(a) ü.conf";

        var listing = await ReadAsync(rig, "list_directory", new { path = "/srv/app" });
        var info = await ReadAsync(rig, "get_file_info", new { path = "/srv/app/current" });
        var file = await ReadAsync(rig, "read_file", new { path = $"/srv/app/{Config}" });
        var start = await ReadAsync(rig, "read_file", new { path = "/srv/app/large", most = 16 });
        var end = await ReadAsync(rig, "read_file", new { path = "/srv/app/large", from = 588_888 });
        var named = await ReadAsync(rig, "search_files", new { path = "/srv", pattern = "*conf*" });
        var found = await ReadAsync(rig, "search_files", new { path = "/srv/app", text = "UPLOAD" });

        Assert.Equal(
            [@"a\n-rw-r--r-- file", "binary file", "conf.d folder", "current link", "large file"],
            List(listing, "entries", "name", "kind")
        );
        Assert.Equal(
            $"/srv/app/{Config} 640 www:www 27 1 101",
            Join(info, "path", "mode", "owner", "size", "links", "vmid")
        );
        Assert.Equal("port = 80\nBüro = Upload\n", Join(file, "text"));
        Assert.Equal("1\n2\n3\n4\n5\n6\n7\n8\n 16", Join(start, "text", "next"));
        Assert.Equal("100000\nupload\n ", Join(end, "text", "next"));
        Assert.Equal(["app/conf.d", $"app/{Config}"], List(named, "entries", "name"));
        var match = Assert.Single(found.GetProperty("entries").EnumerateArray());
        Assert.Equal((Config, "2: Büro = Upload"), (Join(match, "name"), $"{match.GetProperty("lines")[0]}"));
        Assert.StartsWith("Did not search 3 files", Join(found, "notRead"), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Systems))]
    public async Task Other_names_of_denied_files_and_special_files_are_refused(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await guest.RunAsync(
            """
            mkdir /root/.ssh
            echo concealed | tee /etc/shadow /root/.ssh/config >/root/site.key
            cd /srv
            ln -s /root/.ssh/config soft
            ln -s ../root/.ssh folder
            ln -s /root/.ssh/absent dangling
            ln -s /proc/1/environ process
            ln -s /dev/zero device
            ln -s loop loop
            ln /root/site.key hard
            mkfifo pipe
            printf 'concealed\0' >binary
            printf '\0%100s' concealed >database
            mkdir -p volume/terminals && : >volume/safety.db && echo concealed >volume/terminals/recording
            : >mounted && /opt/busybox mount -o bind /etc/shadow mounted
            """
        );
        await using var rig = await StartAsync(guest);
        (string Tool, string Name, string Reason)[] refusals =
        [
            ("read_file", "soft", "contains secrets"),
            ("read_file", "folder/config", "contains secrets"),
            ("list_directory", "folder", "contains secrets"),
            ("get_file_info", "dangling", "contains secrets"),
            ("read_file", "process", "contains secrets"),
            ("read_file", "device", "not a regular file"),
            ("read_file", "loop", "form a loop"),
            ("read_file", "hard", "several hard links"),
            ("read_file", "pipe", "it is a fifo"),
            ("read_file", "mounted", "another name of a file"),
            ("read_file", "binary", "not a text file"),
            ("read_file", "volume/terminals/recording", "data folder of Jarvis"),
            ("list_directory", "volume", "data folder of Jarvis"),
            ("read_file", "absent", "does not exist in dns (101)"),
            ("read_file", "", "is a directory"),
            ("list_directory", "binary", "not a folder"),
        ];

        foreach (var (tool, name, reason) in refusals)
        {
            var answer = await CallAsync(rig, tool, new { path = $"/srv/{name}" });
            AssertContainsAll(Join(answer, "outcome", "why"), "failed", reason);
            Assert.DoesNotContain("concealed", $"{answer}", StringComparison.Ordinal);
        }

        AssertContainsAll(
            $"{await CallAsync(rig, "read_file", new { path = "/srv/database", from = 50 })}",
            "not a text file"
        );
        Assert.Empty(
            List(await ReadAsync(rig, "search_files", new { path = "/srv", text = "concealed" }), "entries", "name")
        );
    }

    [Fact]
    public async Task No_read_search_or_error_depends_on_a_redacted_value()
    {
        await using var guest = await ShellGuest.StartAsync("busybox");
        await using var rig = await StartAsync(guest);

        Assert.Equal(await ObserveAsync("Kq7Zw9Xj"), await ObserveAsync("Vy3Jm5Qh"));

        async Task<List<string>> ObserveAsync(string secret)
        {
            await guest.RunAsync(
                $"""
                printf 'password: {secret}\ntoken\033[0m={secret}\nurl=db://app:{secret}@db/app\n' >/srv/app.conf
                printf 'password: {secret}\0' >/srv/binary
                touch -d '2026-01-01 00:00:00' /srv/*
                """
            );
            (string Tool, object Args)[] calls =
            [
                ("read_file", new { path = "/srv/binary" }),
                ("list_directory", new { path = "/srv/app.conf" }),
                .. ((int[])[0, 10, 14, 29, 33, 51, 55]).Select(from =>
                    (
                        "read_file",
                        (object)
                            new
                            {
                                path = "/srv/app.conf",
                                from,
                                most = 16,
                            }
                    )
                ),
                .. ((string[])["Kq", "password: K", "token=K", "app:K", "token"]).Select(text =>
                    ("search_files", (object)new { path = "/srv", text })
                ),
            ];
            List<string> seen = [];
            foreach (var (tool, args) in calls)
            {
                var answer = await CallAsync(rig, tool, args);
                seen.Add(Join(answer, Join(answer, "outcome") is "completed" ? "result" : "why"));
            }

            Assert.Contains("2: token=[redacted]", seen[^1], StringComparison.Ordinal);
            return seen;
        }
    }

    [Theory]
    [MemberData(nameof(Systems))]
    public async Task Mounts_ports_routes_and_names_are_read_and_ports_are_probed(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await guest.RunAsync(
            """
            mkdir -p '/srv/my share' /srv/www/docs
            /opt/busybox mount -t tmpfs -o ro,size=1m media '/srv/my share'
            ip route add 192.0.2.0/24 dev lo
            echo 'nameserver 127.0.0.53' >/etc/resolv.conf
            echo '192.0.2.7 nas.home.arpa' >>/etc/hosts
            echo body >/srv/www/index.html
            /opt/busybox httpd -p 8080 -h /srv/www </dev/null >/dev/null 2>&1
            """
        );
        await using var rig = await StartAsync(guest);

        var mounts = await ReadAsync(rig, "get_guest_mounts", new { });
        var network = await ReadAsync(rig, "get_guest_network", new { });

        Assert.Contains("/srv/my share media tmpfs True", List(mounts, "mounts", "path", "source", "type", "readOnly"));
        Assert.DoesNotContain("/proc", List(mounts, "mounts", "path"));
        Assert.Equal(["tcp 8080 busybox"], List(network, "listening", "protocol", "port", "process"));
        AssertContainsAll(Join(network, "routes", "dnsServers"), "192.0.2.0/24 dev lo", "127.0.0.53");
        Assert.Equal("open ", await ProbeAsync(new { port = 8080 }));
        Assert.Equal("closed ", await ProbeAsync(new { port = 8081 }));
        Assert.Equal("closed ", await ProbeAsync(new { port = 8081, protocol = "http" }));
        Assert.Equal("open 200", await ProbeAsync(new { port = 8080, protocol = "http" }));
        Assert.Equal(
            "open 302",
            await ProbeAsync(
                new
                {
                    port = 8080,
                    protocol = "http",
                    path = "/docs",
                }
            )
        );
        Assert.Equal(
            "open 404",
            await ProbeAsync(
                new
                {
                    port = 8080,
                    protocol = "http",
                    path = "/absent",
                }
            )
        );

        var lookup = await ReadAsync(rig, "look_up_name", new { name = "nas.home.arpa" });
        Assert.Equal("""["192.0.2.7"]""", Join(lookup, "addresses"));

        async Task<string> ProbeAsync(object args) =>
            Join((await ReadAsync(rig, "probe_port", args)).GetProperty("answer"), "state", "httpStatus");
    }

    [Fact]
    public async Task A_probe_over_HTTPS_returns_the_certificate()
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        await guest.RunAsync(
            """
            cd /tmp
            openssl req -config /dev/null -x509 -newkey ed25519 -nodes -subj /CN=wiki -addext subjectAltName=DNS:wiki.home.arpa -keyout key -out cert
            { exec 2>/dev/null; until grep -q ^HEAD log; do sleep 0.1; done; printf 'HTTP/1.1 204 No Content\r\n\r\n'; sleep 0.2; } |
              openssl s_server -accept 8443 -naccept 1 -key key -cert cert >log 2>&1 &
            until grep -qs ACCEPT log; do sleep 0.1; done
            """
        );
        await using var rig = await StartAsync(guest);

        var answer = (await ReadAsync(rig, "probe_port", new { port = 8443, protocol = "https" })).GetProperty(
            "answer"
        );

        Assert.Equal("open 204", Join(answer, "state", "httpStatus"));
        Assert.Equal("""CN=wiki ["wiki.home.arpa"]""", Join(answer.GetProperty("certificate"), "subject", "names"));
    }

    [Theory]
    [InlineData("docker")]
    [InlineData("podman")]
    public async Task A_container_is_described_without_the_values_of_its_variables(string engine)
    {
        await using var guest = await ContainerGuest.StartAsync(withDockerCli: engine is "docker");
        await guest.RunAsync(
            $"""
            mkdir /opt/wiki
            podman create --name wiki-app-1 -e PLAIN=never=shown -v /opt/wiki:/data:ro --label com.docker.compose.project=wiki \
              --label com.docker.compose.service=app --label com.docker.compose.project.config_files=/opt/wiki/compose.yaml \
              {ContainerGuest.Image} sleep never-shown
            """
        );
        await using var rig = await HostRig.StartAsync();
        guest.Attach(rig);

        var container = await ReadAsync(rig, "get_docker_container", new { container = "app" });

        Assert.Equal(
            $"""wiki-app-1 {engine} {ContainerGuest.Image} ["/opt/wiki/compose.yaml"]""",
            Join(container, "name", "engine", "image", "composeFiles")
        );
        Assert.Equal(["bind /opt/wiki /data True"], List(container, "mounts", "type", "source", "path", "readOnly"));
        Assert.Contains("\"PLAIN\"", Join(container, "variables"), StringComparison.Ordinal);
        Assert.DoesNotContain("never", $"{container}", StringComparison.Ordinal);
    }

    private static async Task<HostRig> StartAsync(ShellGuest guest)
    {
        var rig = await HostRig.StartAsync();
        guest.Attach(rig);
        return rig;
    }

    private static Task<JsonElement> CallAsync(HostRig rig, string tool, object args)
    {
        var arguments = JsonSerializer.SerializeToNode(args)!.AsObject();
        arguments["guest"] = JsonValue.Create(ShellGuest.Vmid);
        return rig.RunAsync(tool, arguments);
    }

    private static async Task<JsonElement> ReadAsync(HostRig rig, string tool, object args)
    {
        var answer = await CallAsync(rig, tool, args);
        Assert.True(Join(answer, "outcome") is "completed", $"{tool}: {answer}");
        return answer.GetProperty("result");
    }

    private static string Join(JsonElement value, params string[] fields) =>
        string.Join(' ', fields.Select(field => value.GetProperty(field)));

    private static List<string> List(JsonElement value, string list, params string[] fields) =>
        [.. value.GetProperty(list).EnumerateArray().Select(item => Join(item, fields))];
}
