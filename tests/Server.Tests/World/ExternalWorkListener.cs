using System.Diagnostics;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests.World;

/// <summary>Counts waits that occupy no pool thread: <see cref="ExternalWork"/>, name lookups and socket connects.</summary>
internal static class ExternalWorkListener
{
    private const string SocketsSource = "Experimental.System.Net.Sockets";
    private const string NameResolutionSource = "Experimental.System.Net.NameResolution";

    public static void Start() =>
        ActivitySource.AddActivityListener(
            new()
            {
                ShouldListenTo = source =>
                    source.Name is ExternalWork.SourceName or SocketsSource or NameResolutionSource,
                Sample = (ref _) => ActivitySamplingResult.AllData,
                ActivityStarted = OnStarted,
                ActivityStopped = OnStopped,
            }
        );

    private static void OnStarted(Activity activity)
    {
        if (TestWork.Current is { } work)
        {
            activity.SetCustomProperty(nameof(TestWork), work);
            work.AddExternalWaits(GetWeight(activity));
        }
    }

    private static void OnStopped(Activity activity)
    {
        if (activity.GetCustomProperty(nameof(TestWork)) is not TestWork work)
        {
            return;
        }

        var hasConnected = activity.Source.Name is SocketsSource && activity.Status is not ActivityStatusCode.Error;
        if (hasConnected && !IsInsideExternalWork(activity))
        {
            work.SetUnmarkedSocket(activity.DisplayName);
        }

        work.AddExternalWaits(-GetWeight(activity));
    }

    private static int GetWeight(Activity activity) => activity.OperationName is nameof(ExternalWork.Suspend) ? -1 : 1;

    private static bool IsInsideExternalWork(Activity activity) =>
        activity.Parent is { } parent
        && (parent.Source.Name is ExternalWork.SourceName || IsInsideExternalWork(parent));
}
