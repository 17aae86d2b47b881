using System.Diagnostics;
using Jarvis.Server.Tests.Terminal;
using Jarvis.Server.Tests.Tools;
using Jarvis.Server.Voice;

namespace Jarvis.Server.Tests.Voice;

/// <summary>What is counted is that of the whole process.</summary>
[Collection(nameof(Alone))]
[Trait(TestLevel.Name, TestLevel.Full)]
public sealed class BrokenOffTests
{
    [Fact]
    public async Task Turns_that_are_broken_off_leave_nothing()
    {
        await using var rig = await TestDevice.RigAsync();
        var clip = await Clips.SayAsync("how is the cluster", silence: Sound.Microphone / 10);
        await using (var first = await TestDevice.ConnectAsync(rig))
        {
            await first.SayAsync(rig, clip);
        }

        var (threads, files, memory) = (0, 0, 0L);
        // They stay, so that what a connection keeps of its turns is counted, too.
        await using var cancels = await TestDevice.ConnectAsync(rig, await rig.Cluster.Server.SignInAsync());
        await using var interrupts = await TestDevice.ConnectAsync(rig, await rig.Cluster.Server.SignInAsync());
        // A connection may begin to speak twice a second.
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1.6), TimeProvider.System);
        for (var round = -1; round < (Bench.Long ? 200 : 2); round++)
        {
            // By then each recogniser was in use.
            if (round == 0)
            {
                (threads, files, memory) = (
                    Process.GetCurrentProcess().Threads.Count,
                    Directory.GetFiles("/proc/self/fd").Length,
                    await MemoryAsync()
                );
            }

            if (Bench.Long)
            {
                await pace.WaitForNextTickAsync(ToolRig.Stop);
            }

            // One is gone in the middle of a word: of the question, or of the answer.
            await using (var gone = await TestDevice.ConnectAsync(rig))
            {
                await (round % 2 == 0 ? gone.SpeakAsync(clip[..(clip.Length / 2)]) : AnsweredAsync(gone));
            }

            // Five are broken off: while they are said, understood, and answered.
            await cancels.SpeakAsync(clip[..(clip.Length / 2)]);
            await cancels.AskAsync("Cancel");
            await cancels.SpeakAsync(clip);
            await cancels.AskAsync("End");
            await cancels.AskAsync("Cancel");
            await AnsweredAsync(cancels);
            await cancels.AskAsync("Cancel");
            await AnsweredAsync(interrupts);
            await AnsweredAsync(interrupts);
            await interrupts.AskAsync("Hush");
            foreach (var device in new[] { cancels, interrupts })
            {
                Assert.Null(device.Failure);
                device.IsInOrder();
                device.Forget();
            }
        }

        // All recognisers are free again.
        await using var last = await TestDevice.ConnectAsync(rig);
        Assert.Equal("how is the cluster", await last.SayAsync(rig, clip));
        TestContext.Current.SendDiagnosticMessage(
            $"{await MemoryAsync() - memory:N0} bytes more; threads {threads} → {Process.GetCurrentProcess().Threads.Count}, files {files} → {Directory.GetFiles("/proc/self/fd").Length}"
        );
        Assert.InRange(Directory.GetFiles("/proc/self/fd").Length, 0, files + 30);
        Assert.InRange(Process.GetCurrentProcess().Threads.Count, 0, threads + 20);
        Assert.InRange(await MemoryAsync(), 0, memory + 64 * 1024 * 1024);

        async Task AnsweredAsync(TestDevice device)
        {
            var before = device.Begun;
            await device.SpeakAsync(clip);
            await device.AskAsync("End");
            await device.UntilAsync(() => device.Begun > before);
        }
    }

    /// <summary>That of this process, native parts included.</summary>
    private static async Task<long> MemoryAsync()
    {
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect();
        return long.Parse(
                (await File.ReadAllTextAsync("/proc/self/statm", ToolRig.Stop)).Split(' ')[1],
                System.Globalization.CultureInfo.InvariantCulture
            ) * Environment.SystemPageSize;
    }
}
