using System.Diagnostics;

namespace Jarvis.Architecture;

/// <summary>Tests the scripts' argument validation and the settings that they pass to the server.</summary>
public sealed class ScriptTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("--nonsense", "unknown option: --nonsense")]
    [InlineData("--port", "--port needs a value")]
    [InlineData("--port 0", "--port must be a number from 1 to 65535, not '0'")]
    [InlineData("--listen", "--listen needs a value")]
    [InlineData(
        "--listen everywhere",
        "--listen must be an IP address with an optional port, such as 0.0.0.0:5443, not 'everywhere'"
    )]
    [InlineData("--listen 0.0.0.0:99999", "--port must be a number from 1 to 65535, not '99999'")]
    [InlineData("--listen [::]:x", "--port must be a number from 1 to 65535, not 'x'")]
    [InlineData("--listen 0.0.0.0:5443 --port 5443", "--listen already includes a port; omit --port")]
    [InlineData("--behind-proxy proxy.lan", "--behind-proxy must look like 10.0.0.5/32, not 'proxy.lan'")]
    [InlineData("--scenario mars", "--scenario must be homelab, three-nodes or fleet, not 'mars'")]
    [InlineData("--setup --scenario fleet", "--setup cannot be combined with --scenario")]
    [InlineData("--token-file x", "--token-file needs --cluster")]
    [InlineData("--fingerprint 00", "--fingerprint needs --cluster")]
    [InlineData("--cluster https://10.0.0.1:8006", "--cluster needs --token-file")]
    public async Task Run_script_rejects_invalid_arguments_and_prints_the_usage(string arguments, string reason)
    {
        var (code, error) = await RunAsync("run.sh", arguments);
        Assert.Equal(2, code);
        Assert.StartsWith($"run.sh: {reason}\n", error, StringComparison.Ordinal);
        Assert.Contains("Usage: ./run.sh", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--cluster", "--cluster needs a value")]
    [InlineData("--vmids 9000-9019", "the options of the contract suite need --cluster")]
    [InlineData("--cluster pve1", "--cluster must look like https://192.0.2.10:8006, not 'pve1'")]
    [InlineData("--cluster https://127.0.0.1:9", "--cluster needs --token-file")]
    [InlineData("--cluster https://127.0.0.1:9 --token-file /missing", "cannot read --token-file /missing")]
    [InlineData(
        "--cluster https://127.0.0.1:9 --token-file /dev/null",
        "--cluster needs --vmids, a range of unused VMIDs such as 9000-9019"
    )]
    [InlineData(
        "--cluster https://127.0.0.1:9 --token-file /dev/null --vmids 9000-9005",
        "--vmids must be a range of at least 20 VMIDs from 100 to 99999999, such as 9000-9019, not '9000-9005'"
    )]
    [InlineData(
        "--cluster https://127.0.0.1:9 --token-file /dev/null --vmids 9000-9019 --jarvis https://127.0.0.1:9",
        "--jarvis and --password-file must be used together"
    )]
    [InlineData("--cluster https://127.0.0.1:9 --full", "--cluster cannot be combined with --full or --long")]
    public async Task Test_script_rejects_invalid_contract_suite_arguments(string arguments, string reason)
    {
        var (code, error) = await RunAsync("test.sh", arguments);
        Assert.Equal(2, code);
        Assert.StartsWith($"test.sh: {reason}\n", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--quick --full")]
    [InlineData("--long --quick")]
    [InlineData("--quick --cluster https://127.0.0.1:9")]
    public async Task A_quick_run_cannot_be_combined_with_another_level(string arguments)
    {
        var (code, error) = await RunAsync("test.sh", arguments);
        Assert.Equal(2, code);
        Assert.StartsWith(
            "test.sh: --quick cannot be combined with --full, --long or --cluster\n",
            error,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("--quick", 0, "5 passed, 0 failed")]
    [InlineData("--quick Sample", 0, "5 passed, 0 failed")]
    [InlineData("--quick Missing", 1, "error: no quick test matches 'Missing'\n0 passed, 1 failed")]
    public async Task A_quick_run_omits_the_analyzers_the_browser_and_the_skipped_tests(
        string arguments,
        int expectedCode,
        string ending
    )
    {
        var (code, output, calls) = await RunTestScriptWithStubsAsync(arguments);

        Assert.EndsWith($"\n{ending}\n", output, StringComparison.Ordinal);
        Assert.Equal(expectedCode, code);
        Assert.Matches("dotnet build .* -p:RunAnalyzers=false", calls);
        Assert.Matches("Jarvis.Server.Tests .* -trait- Level=Full .* quick=1", calls);
        Assert.Contains("vitest run", calls, StringComparison.Ordinal);
        Assert.DoesNotMatch("playwright|lint.sh|silent build|contract", calls);
    }

    [Fact]
    public async Task A_default_run_lists_the_slowest_classes_before_the_totals()
    {
        var (code, output, calls) = await RunTestScriptWithStubsAsync("");

        Assert.EndsWith(
            """
            Seconds  Tests  Class
                 65      2  SlowTests
                  3      1  FastTests

            6 passed, 0 failed, 4 skipped

            """,
            output,
            StringComparison.Ordinal
        );
        Assert.Equal(0, code);
        Assert.DoesNotMatch("RunAnalyzers|quick=1", calls);
    }

    [Theory]
    [InlineData("run.sh", "v18.20.0")]
    [InlineData("run.sh", "v20.18.3")]
    [InlineData("test.sh", "v18.20.0")]
    [InlineData("test.sh", "v20.18.3")]
    [InlineData("test.sh", "v22.11.0")]
    [InlineData("test.sh", "v21.7.0")]
    public async Task An_outdated_Node_version_is_reported_before_anything_is_changed(string script, string version)
    {
        var root = Directory.CreateTempSubdirectory("jarvis-run-").FullName;
        try
        {
            File.Copy(Repository.FullPath(script), Path.Combine(root, script));
            foreach (
                var (program, output) in ((string, string)[])
                    [("node", version), ("npm", "10.0.0"), ("dotnet", "10.0.100")]
            )
            {
                await WriteExecutableAsync(root, $"bin/{program}", $"echo {output}");
            }

            await WriteAsync(root, "artifacts/test-results/kept", "");

            var (code, error) = await RunAsync(Path.Combine(root, script), "", binFolder: Path.Combine(root, "bin"));

            Assert.Equal(1, code);
            Assert.Equal($"{script}: Node 20.19+ (20.x) or 22.12+ is required, but found {version}\n", error);
            Assert.True(File.Exists(Path.Combine(root, "artifacts/test-results/kept")));
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    [Theory]
    [InlineData("", false, false, "homelab", "")]
    [InlineData("", true, false, "", "")]
    [InlineData("", false, true, "", "")]
    [InlineData("--setup", false, false, "", "")]
    [InlineData("--scenario fleet", false, false, "", "fleet")]
    [InlineData("--scenario fleet", true, false, "", "fleet")]
    [InlineData("--cluster https://10.0.0.1:8006 --token-file TOKEN", false, false, "", "")]
    public async Task Only_the_first_start_without_arguments_saves_a_simulated_cluster(
        string arguments,
        bool hasDatabase,
        bool hasConfiguredCluster,
        string savedScenario,
        string temporaryScenario
    )
    {
        var root = Directory.CreateTempSubdirectory("jarvis-run-").FullName;
        try
        {
            foreach (var script in (string[])["run.sh", "global.json"])
            {
                File.Copy(Repository.FullPath(script), Path.Combine(root, script));
            }

            await WriteAsync(root, "web/dist/index.html", "");
            await WriteAsync(root, "TOKEN", "root@pam!x=y");
            if (hasDatabase)
            {
                await WriteAsync(root, "data/jarvis.db", "");
            }

            await WriteExecutableAsync(root, "artifacts/bin/Server/release/Jarvis.Server", "exit 1");
            // A stub server that records the demo settings in its environment.
            await WriteExecutableAsync(
                root,
                "jarvis",
                """printf '%s|%s' "${Jarvis__Demo__First:-}" "${Jarvis__Demo__Scenario:-}" >"$(dirname "$0")/told"; exit 3"""
            );

            var (code, error) = await RunAsync(
                Path.Combine(root, "run.sh"),
                $"--no-build --port {FreePort()} --data {root}/data {arguments.Replace("TOKEN", $"{root}/TOKEN", StringComparison.Ordinal)}".TrimEnd(),
                hasConfiguredCluster ? "lab" : null
            );

            Assert.True(code == 3, error);
            Assert.Equal(
                $"{savedScenario}|{temporaryScenario}",
                await File.ReadAllTextAsync(Path.Combine(root, "told"), Cancellation)
            );
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    /// <summary>Runs a copy of test.sh in which every tool except Node is a stub that records its arguments.</summary>
    private static async Task<(int Code, string Output, string Calls)> RunTestScriptWithStubsAsync(string arguments)
    {
        const string Trx = """
            <TestRun><Results>
            <UnitTestResult testName="a" testId="1" duration="00:00:03.0000000" />
            <UnitTestResult testName="b(text: &quot;a > b&quot;)" testId="2" duration="00:01:00.2500000" />
            <UnitTestResult testName="c" testId="3" duration="00:00:04.7500000" />
            </Results><TestDefinitions>
            <UnitTest name="c" id="3"><TestMethod className="SlowTests" /></UnitTest>
            <UnitTest name="a" id="1"><TestMethod className="FastTests" /></UnitTest>
            <UnitTest name="b" id="2"><TestMethod className="SlowTests" /></UnitTest>
            </TestDefinitions></TestRun>
            """;
        const string DotnetSuite = """
            passed=3; [[ $* != *Missing* ]] || passed=0
            cp results.trx artifacts/test-results/
            echo "Jarvis.Server.Tests  Total: $((passed + 4)), Errors: 0, Failed: 0, Skipped: 4, Not Run: 0"
            """;
        const string WebSuites = """
            [[ $* != *Missing* ]] || exit 0
            echo '{"numPassedTests":2}' >../artifacts/test-results/vitest.json
            echo '{"stats":{"expected":1}}' >../artifacts/test-results/browser.json
            """;
        var root = Directory.CreateTempSubdirectory("jarvis-test-script-").FullName;
        try
        {
            var scripts = Directory.GetFiles(Repository.FullPath("eng/test")).Select(Repository.RelativePath);
            foreach (var script in scripts.Append("test.sh"))
            {
                await WriteAsync(root, script, Repository.Text(script));
            }

            foreach (var folder in (string[])["web", "eng/openapi"])
            {
                await WriteAsync(root, $"{folder}/package.json", "");
                await WriteAsync(root, $"{folder}/package-lock.json", "");
                Directory.CreateDirectory(Path.Combine(root, folder, "node_modules"));
            }

            await WriteAsync(root, "tests/Server.Tests/Server.Tests.csproj", "");
            await WriteAsync(root, "results.trx", Trx);
            var record = $"echo \"${{0##*/}} $* quick=${{JARVIS_QUICK:-}}\" >>'{root}/calls'";
            foreach (var stub in (string[])["bin/dotnet", "bin/npm", "bin/dpkg", "bin/apt-cache", "eng/lint.sh"])
            {
                await WriteExecutableAsync(root, stub, record);
            }

            await WriteExecutableAsync(root, "bin/npx", $"{record}\n{WebSuites}");
            await WriteExecutableAsync(
                root,
                "artifacts/bin/Server.Tests/debug/Jarvis.Server.Tests",
                $"{record}\n{DotnetSuite}"
            );
            await WriteExecutableAsync(root, "run", $"bash '{root}/test.sh' \"$@\" >&2");

            var (code, output) = await RunAsync(
                Path.Combine(root, "run"),
                arguments,
                binFolder: Path.Combine(root, "bin")
            );
            return (code, output, await File.ReadAllTextAsync(Path.Combine(root, "calls"), Cancellation));
        }
        finally
        {
            Directory.Delete(root, recursive: true);
        }
    }

    private static async Task WriteAsync(string root, string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(root, path))!);
        await File.WriteAllTextAsync(Path.Combine(root, path), text, Cancellation);
    }

    private static async Task WriteExecutableAsync(string root, string path, string line)
    {
        await WriteAsync(root, path, $"#!/usr/bin/env bash\n{line}\n");
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(
                Path.Combine(root, path),
                UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
            );
        }
    }

    private static int FreePort() => TestPorts.Next();

    private static async Task<(int Code, string Error)> RunAsync(
        string script,
        string arguments,
        string? cluster = null,
        string? binFolder = null
    )
    {
        var start = new ProcessStartInfo(
            "bash",
            [Repository.FullPath(script), .. arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries)]
        )
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        foreach (
            var name in start
                .Environment.Keys.Where(k => k.StartsWith("Jarvis", StringComparison.OrdinalIgnoreCase))
                .ToList()
        )
        {
            start.Environment.Remove(name);
        }

        if (binFolder is not null)
        {
            start.Environment["PATH"] = $"{binFolder}:{start.Environment["PATH"]}";
        }

        if (cluster is not null)
        {
            start.Environment["Jarvis__Clusters__0__Key"] = cluster;
        }

        using var process = Process.Start(start)!;
        try
        {
            var error = process.StandardError.ReadToEndAsync(Cancellation);
            await process.WaitForExitAsync(Cancellation).WaitAsync(TestTimeout.Hang, Cancellation);
            return (process.ExitCode, await error);
        }
        finally
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }
        }
    }
}
