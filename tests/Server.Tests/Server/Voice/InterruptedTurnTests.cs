using System.Diagnostics;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Server.Voice;

/// <summary>Measures the resources of the whole process.</summary>
[Collection(nameof(NonParallelTestGroup))]
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Hosts)]
public sealed class InterruptedTurnTests
{
    [Fact]
    public async Task Interrupted_turns_leak_no_threads_files_or_memory()
    {
        await using var rig = await TestVoiceDevice.StartRigAsync();
        var clip = await SpeechClips.SynthesizeAsync("how is the cluster", silence: PcmAudio.MicrophoneRate / 10);
        await using (var first = await TestVoiceDevice.ConnectAsync(rig))
        {
            await first.SayAsync(rig, clip);
        }

        var (threads, files, memory) = (0, 0, 0L);
        // These connections stay open, so that per-connection leaks are counted too.
        await using var cancels = await TestVoiceDevice.ConnectAsync(rig, await rig.Cluster.Server.SignInAsync());
        await using var interrupts = await TestVoiceDevice.ConnectAsync(rig, await rig.Cluster.Server.SignInAsync());
        // A connection may start at most two utterances per second.
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1.6), TimeProvider.System);
        for (var round = -1; round < (Bench.Long ? 200 : 2); round++)
        {
            // By now every recognizer in the pool has been created.
            if (round == 0)
            {
                (threads, files, memory) = (
                    Process.GetCurrentProcess().Threads.Count,
                    Directory.GetFiles("/proc/self/fd").Length,
                    await GetResidentMemoryAsync()
                );
            }

            if (Bench.Long)
            {
                await pace.WaitForNextTickAsync(ToolRig.Cancellation);
            }

            // One device disconnects mid-word, during either the question or the answer.
            await using (var disconnecting = await TestVoiceDevice.ConnectAsync(rig))
            {
                await (
                    round % 2 == 0
                        ? disconnecting.SpeakAsync(clip[..(clip.Length / 2)])
                        : SpeakUntilAnswerStartsAsync(disconnecting)
                );
            }

            // Five turns are interrupted: during capture, transcription and the answer.
            await cancels.SpeakAsync(clip[..(clip.Length / 2)]);
            await cancels.InvokeAsync("Cancel");
            await cancels.SpeakAsync(clip);
            await cancels.InvokeAsync("End");
            await cancels.InvokeAsync("Cancel");
            await SpeakUntilAnswerStartsAsync(cancels);
            await cancels.InvokeAsync("Cancel");
            await SpeakUntilAnswerStartsAsync(interrupts);
            await SpeakUntilAnswerStartsAsync(interrupts);
            await interrupts.InvokeAsync("Hush");
            foreach (var device in new[] { cancels, interrupts })
            {
                Assert.Null(device.ErrorCode);
                device.AssertPacketsInOrder();
                device.Reset();
            }
        }

        // All recognizers are back in the pool.
        await using var last = await TestVoiceDevice.ConnectAsync(rig);
        Assert.Equal("how is the cluster", await last.SayAsync(rig, clip));
        TestContext.Current.SendDiagnosticMessage(
            $"{await GetResidentMemoryAsync() - memory:N0} bytes more; "
                + $"threads {threads} → {Process.GetCurrentProcess().Threads.Count}, files {files} → "
                + $"{Directory.GetFiles("/proc/self/fd").Length}"
        );
        Assert.InRange(Directory.GetFiles("/proc/self/fd").Length, 0, files + 30);
        Assert.InRange(Process.GetCurrentProcess().Threads.Count, 0, threads + 20);
        Assert.InRange(await GetResidentMemoryAsync(), 0, memory + 64 * 1024 * 1024);

        async Task SpeakUntilAnswerStartsAsync(TestVoiceDevice device)
        {
            var before = device.SpeechStartCount;
            await device.SpeakAsync(clip);
            await device.InvokeAsync("End");
            await device.UntilAsync(() => device.SpeechStartCount > before);
        }
    }

    /// <summary>The resident memory of this process, including native allocations.</summary>
    private static async Task<long> GetResidentMemoryAsync()
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return long.Parse(
                (await File.ReadAllTextAsync("/proc/self/statm", ToolRig.Cancellation)).Split(' ')[1],
                System.Globalization.CultureInfo.InvariantCulture
            ) * Environment.SystemPageSize;
    }
}
